// Turns a credential into a session: `{api, principal, note, mayPoll}`.

import { Api, ApiError } from "./lib/api.js";
import { h } from "./lib/dom.js";
import { field, form, input, notice, submitButton } from "./lib/widgets.js";

/** A lookup needs a quorum, and the console must not keep an operator waiting when there is none. */
const LOOKUP_TIMEOUT_MS = 4_000;

export function brand() {
  return h("div", { class: "brand" }, h("img", { src: "logo.svg", alt: "" }), "Pawl");
}

/** @param reason why the previous session ended, unless the user ended it */
export function signInPage(onSession, reason) {
  const token = input({
    name: "token",
    type: "password",
    required: true,
    autofocus: true,
    pattern: "\\s*[!-~]+\\s*",
  });
  return h(
    "main",
    { class: "sign-in stack" },
    brand(),
    h(
      "div",
      { class: "card stack" },
      h("div", {}, h("h1", {}, "Sign in"), h("p", { class: "muted" }, location.host)),
      reason && h("div", { role: "alert" }, notice("warn", "Your session has ended", reason)),
      form(
        { class: "stack" },
        async (fields) => onSession(await tokenSession(fields.token.trim())),
        field("Token", token, "Kept in this tab's memory only. Reloading signs you out."),
        submitButton("Sign in"),
      ),
      form(
        { class: "stack alternative" },
        async () => onSession(await connectionSession()),
        submitButton("Continue without a token", "secondary"),
        h("small", {}, "For a client certificate, or a node without TLS."),
      ),
    ),
  );
}

async function tokenSession(token) {
  const api = new Api(token);
  try {
    const { data } = await api.get("/v1/auth/token/lookup-self", { timeout: LOOKUP_TIMEOUT_MS });
    const hasUseLimit = data.num_uses !== 0;
    const note = hasUseLimit ? "Token with a use limit" : data.policies.join(", ");
    return { api, principal: data.display_name, note, mayPoll: !hasUseLimit };
  } catch (error) {
    if (error.status === 401) {
      throw new ApiError({
        title: "The token was refused",
        detail: "It is invalid, expired or revoked.",
        remedy: error.remedy,
      });
    }
    // The token may not look itself up, or there is no quorum. It can still be good for a view.
    return { api, principal: "Token", note: "Details unavailable", mayPoll: false };
  }
}

async function connectionSession() {
  const api = new Api();
  await api.get("/v1/status").catch((error) => {
    if (error.status === 401) {
      throw new ApiError({
        title: "No valid client certificate",
        detail: "Install one in the browser, or sign in with a token.",
      });
    }
  });
  const note = location.protocol === "https:" ? "Client certificate" : "Unrestricted, without TLS";
  return { api, principal: "No token", note, mayPoll: true };
}
