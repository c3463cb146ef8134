// Lists and revokes tokens, which are identified by their accessors and never by their secrets.

import { url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { navigate } from "../lib/route.js";
import {
  badges,
  button,
  card,
  dialog,
  field,
  input,
  load,
  pagedTable,
  placeholder,
  submitButton,
  time,
  toast,
} from "../lib/widgets.js";
import { explainLink } from "./explain.js";

export function tokensTab(api) {
  const columns = {
    Principal: ({ name }) => h("strong", {}, name),
    Accessor: ({ id }) => h("span", { class: "mono" }, id),
    Policies: ({ policies }) => badges(policies),
    Expires: ({ expires }) => (expires ? time(expires) : "Never"),
    Actions: ({ id, name }) => [
      explainLink(id),
      button("Revoke", () => revoke(api, { id, name }), {
        "aria-label": `Revoke a token of ${name}`,
      }),
    ],
  };
  async function fetchPage(cursor) {
    const { tokens, next } = await api.get(url`/v1/tokens?after=${cursor}`);
    return { items: tokens, next };
  }
  const empty = placeholder("key", "No tokens", "Create one with `pawl token create`.");
  return card(
    "Valid tokens",
    button("Revoke by accessor", () => revoke(api)),
    load(() => pagedTable(columns, fetchPage, empty)),
  );
}

/** Without a token, asks for an accessor. */
function revoke(api, token) {
  async function submit({ accessor }) {
    await api.send("DELETE", url`/v1/tokens/${token?.id ?? accessor.trim()}`);
    toast("Revoked the token.");
    navigate();
  }
  dialog({
    title: token ? `Revoke this token of ${token.name}?` : "Revoke a token",
    content: [
      token
        ? h("p", { class: "mono" }, token.id)
        : field("Accessor", input({ name: "accessor", required: true, class: "mono" })),
      h("p", {}, "The token and all its descendants stop working at once. This cannot be undone."),
    ],
    confirm: submitButton("Revoke", "danger"),
    submit,
  });
}
