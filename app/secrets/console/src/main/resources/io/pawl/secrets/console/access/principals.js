// Lists people, applications and roles with their access, and denies and readmits them.

import { url } from "../lib/api.js";
import { confirmDanger, dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { plural } from "../lib/format.js";
import { href, navigate } from "../lib/route.js";
import {
  badge,
  badges,
  button,
  card,
  load,
  notice,
  pagedTable,
  placeholder,
  searchForm,
  time,
} from "../lib/widgets.js";
import { explainLink } from "./explain.js";

const DENY = {
  action: "Deny",
  outcome: "denied",
  text: "Its logins, tokens and certificates stop working at once, until it is readmitted.",
  send: (api, id) => api.call("DELETE", url`/v1/access/${id}`),
};
const READMIT = {
  action: "Readmit",
  outcome: "readmitted",
  text: "Its grants work again, and so do its certificates and every token that is still valid.",
  send: (api, id) => api.call("POST", url`/v1/access/${id}?restore=true`),
};

export function principalsTab(session, { search = "" }) {
  const { api } = session;
  const columns = {
    Name: (principal) => [
      h("strong", {}, nameOf(principal)),
      principal.display_name && h("small", { class: "principal" }, principal.id),
    ],
    Kind: ({ kind }) => kind,
    Access: accessOf,
    Tokens: ({ tokens }) => String(tokens),
    "Last login": ({ last_login: at }) => at && time(at),
    Actions: (principal) => [explainLink(session, principal.id), changeButton(api, principal)],
  };
  const matches = (principal) =>
    `${nameOf(principal)} ${principal.id}`.toLowerCase().includes(search.toLowerCase());
  async function fetchPage(cursor) {
    const { principals, next } = await api.get(url`/v1/access?after=${cursor}`);
    return { items: principals.filter(matches), next };
  }
  const empty = placeholder(
    "search",
    "Nobody found",
    "A person is listed after their first login. To deny one before that, run `pawl deny --new auth/METHOD/sub:SUBJECT`.",
  );
  const onSearch = (text) => navigate(href("access", { tab: "principals", search: text }));
  return card(
    "People, applications and roles",
    searchForm("Filter by name", search, onSearch),
    load(() => pagedTable(columns, fetchPage, empty)),
  );
}

function nameOf(principal) {
  return principal.display_name ?? principal.id;
}

function accessOf({ denied, grants, other_rules: rules, groups, policies }) {
  const access = badges([
    ...grants.map(({ level, prefix }) => `${level} ${prefix}`),
    ...rules.map(({ path, capabilities }) => `${capabilities.join(", ")} ${path}`),
    ...groups.map((group) => `group ${group}`),
    ...policies.map((policy) => `policy ${policy}`),
  ]);
  if (denied) {
    access.prepend(badge("denied", "bad"));
  }
  return access;
}

/** The request names the principal by its id, because the display name may change meanwhile. */
function changeButton(api, principal) {
  const { action, outcome, text, send } = principal.denied ? READMIT : DENY;
  const who = `${principal.kind} ${nameOf(principal)}`;
  async function submit() {
    const change = await send(api, principal.id);
    navigate();
    report(`The ${who} is ${outcome}`, change);
  }
  const confirm = () =>
    confirmDanger({
      title: `${action} the ${who}?`,
      text: `This is ${principal.id}. ${text}`,
      action,
      submit,
    });
  return button(action, confirm, { "aria-label": `${action} ${nameOf(principal)}` });
}

function report(title, { principal, tokens, uncovered = [] }) {
  const items = uncovered.map((credential) => h("li", {}, credential));
  const advice = "Revoke those that it may hold, or deny their principals.";
  dialog({
    title,
    content: [
      h("p", {}, `This affects ${plural(tokens, "token")} of ${principal}.`),
      items.length > 0 && notice("bad", "These credentials still work", advice, h("ul", {}, items)),
    ],
  });
}
