// Creates, lists and revokes tokens. The list identifies them by their accessors.

import { url } from "../lib/api.js";
import { dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { href, navigate } from "../lib/route.js";
import { DURATION, FLAG, LIST, NUMBER, settingsDialog } from "../lib/settings.js";
import { showCredentials } from "../lib/transfer.js";
import {
  badges,
  button,
  card,
  field,
  input,
  load,
  pagedTable,
  placeholder,
  searchForm,
  submitButton,
  time,
  toast,
} from "../lib/widgets.js";
import { explainLink } from "./explain.js";

export const LIST_TOKENS = { "auth/token/accessors/": ["list", "sudo"] };
export const CREATE_TOKENS = { "auth/token/create": ["update"] };
const CREATE_ORPHANS = { "auth/token/create": ["sudo"] };
const REVOKE_TOKENS = { "auth/token/revoke-accessor": ["update"] };

const SETTINGS = [
  { name: "display_name", label: "Display name", required: true },
  { name: "policies", label: "Policies", kind: LIST, required: true },
  { name: "ttl", label: "TTL", kind: DURATION, initial: 86_400, required: true },
  { name: "num_uses", label: "Uses", kind: NUMBER, hint: "Unlimited if empty." },
];

const ORPHAN = {
  name: "no_parent",
  label: "Let it outlive my token",
  kind: FLAG,
  hint: "Otherwise, it stops working when your own token expires or is revoked.",
};

export function tokensTab(session, { search = "" }) {
  const { api, permissions } = session;
  const onSearch = (text) => navigate(href("access", { tab: "tokens", search: text }));
  const actions = [
    permissions.offer(LIST_TOKENS, searchForm("Filter by name", search, onSearch)),
    permissions.offer(
      REVOKE_TOKENS,
      button("Revoke by accessor", () => revoke(api)),
    ),
    permissions.offer(
      CREATE_TOKENS,
      button("New token", () => create(session)),
    ),
  ];
  const render = async () =>
    (await permissions.allow(LIST_TOKENS))
      ? tokenTable(session, search)
      : placeholder("key", "You can create tokens", "Your policies do not let you list them.");
  return card("Valid tokens", actions, load(render));
}

/** Starts with the person, who chooses the rest for a token that they create. */
function nameOf({ person, display_name: name }) {
  return person && person !== name ? `${person}: ${name}` : name;
}

function tokenTable(session, search) {
  const { api, permissions } = session;
  const revokeButton = ({ id, display_name: name }) =>
    button("Revoke", () => revoke(api, { id, name }), {
      "aria-label": `Revoke a token of ${name}`,
    });
  const columns = {
    Name: (token) => [
      h("strong", {}, nameOf(token)),
      token.name !== token.display_name && h("small", { class: "principal" }, token.name),
    ],
    Accessor: ({ id }) => h("span", { class: "mono" }, id),
    Policies: ({ policies, group_policies: fromGroups = [] }) =>
      badges([...policies, ...fromGroups.map((policy) => `${policy} (group)`)]),
    Expires: ({ expires }) => (expires ? time(expires) : "Never"),
    Actions: (token) => [
      explainLink(session, token.id),
      permissions.offer(REVOKE_TOKENS, revokeButton(token)),
    ],
  };
  const matches = (token) =>
    `${nameOf(token)} ${token.name}`.toLowerCase().includes(search.toLowerCase());
  async function fetchPage(cursor) {
    const { tokens, next } = await api.get(url`/v1/tokens?after=${cursor}`);
    return { items: tokens.filter(matches), next };
  }
  const empty = search
    ? placeholder("search", "No matches", "No display name or principal contains this text.")
    : placeholder("key", "No tokens", "Every login creates one.");
  return pagedTable(columns, fetchPage, empty);
}

async function create({ api, permissions }) {
  async function save(values) {
    // The API would give the token all of its creator's policies.
    if (values.policies.length === 0) {
      throw new Error("The token has no policies. Name at least one.");
    }
    const { auth } = await api.post("/v1/auth/token/create", values);
    navigate();
    const limit = auth.orphan ? "" : " It works only as long as your own token does.";
    showCredentials("Token created", `Copy it now. It cannot be shown again.${limit}`, {
      Token: auth.client_token,
    });
  }
  const settings = (await permissions.allow(CREATE_ORPHANS)) ? [...SETTINGS, ORPHAN] : SETTINGS;
  settingsDialog({ title: "New token", settings, action: "Create", save });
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
