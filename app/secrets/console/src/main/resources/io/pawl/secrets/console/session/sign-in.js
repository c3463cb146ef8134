// The sign-in page.

import { fill, h } from "../lib/dom.js";
import { errorText, field, form, input, notice, submitButton } from "../lib/widgets.js";
import { listedMethods, startFlow } from "./oidc.js";
import { startWithoutToken, startWithToken } from "./session.js";

export function brand() {
  return h("div", { class: "brand" }, h("img", { src: "/ui/logo.svg", alt: "" }), "Pawl");
}

/** @param error why the previous session or sign-in ended, unless the user ended it */
export function signInPage(onSession, error) {
  return h(
    "main",
    { class: "sign-in stack" },
    brand(),
    h(
      "div",
      { class: "card stack" },
      h("div", {}, h("h1", {}, "Sign in"), h("p", { class: "muted" }, location.host)),
      error &&
        h("div", { role: "alert" }, notice("warn", error.title ?? "Error", errorText(error))),
      methodButtons(),
      tokenForm(onSession),
      form(
        { class: "stack alternative" },
        async () => onSession(await startWithoutToken()),
        submitButton("Continue without a token", "secondary"),
        h("small", {}, "For a client certificate, or a node without TLS."),
      ),
      otherMethodForm(),
    ),
  );
}

/** The page does not wait for the list, because a token must work even without a quorum. */
function methodButtons() {
  const region = h("div", { class: "stack methods" });
  const methodForm = ({ method, description }) =>
    form(
      { class: "stack" },
      () => startFlow(method),
      submitButton(`Sign in with ${method}`),
      description !== "" && h("small", {}, description),
    );
  listedMethods().then(
    (methods) => fill(region, methods.map(methodForm)),
    () => region.remove(),
  );
  return region;
}

function tokenForm(onSession) {
  const token = input({
    name: "token",
    type: "password",
    required: true,
    autofocus: true,
    pattern: "\\s*[!-~]{1,128}\\s*",
  });
  return form(
    { class: "stack" },
    async (fields) => onSession(await startWithToken(fields.token.trim())),
    field("Token", token),
    submitButton("Sign in"),
  );
}

function otherMethodForm() {
  const path = input({ name: "path", value: "oidc", required: true, pattern: "[\\w.\\/\\-]+" });
  return h(
    "details",
    { class: "alternative" },
    h("summary", {}, "Choose an OIDC method or role"),
    form(
      { class: "stack" },
      (fields) => startFlow(fields.path.replace(/\/$/, ""), fields.role.trim()),
      field("Method", path, "Its path below `auth/`."),
      field("Role", input({ name: "role" }), "Leave it empty for the method's default role."),
      submitButton("Continue to the provider", "secondary"),
    ),
  );
}
