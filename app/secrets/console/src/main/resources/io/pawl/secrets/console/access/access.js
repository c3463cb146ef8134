// The Access view, which shows the tabs that the user has a use for.

import { h } from "../lib/dom.js";
import { href } from "../lib/route.js";
import { load, pageHeader } from "../lib/widgets.js";
import { OPERATOR } from "../session/permissions.js";
import { explainTab } from "./explain.js";
import { groupsTab } from "./groups.js";
import { policiesTab } from "./policies.js";
import { principalsTab } from "./principals.js";
import { rolesTab } from "./roles.js";
import { CREATE_TOKENS, LIST_TOKENS, tokensTab } from "./tokens.js";

export const ACCESS_TABS = [
  {
    id: "policies",
    title: "Policies",
    render: policiesTab,
    anyOf: [{ "sys/policies/acl/": ["list"] }],
  },
  {
    id: "groups",
    title: "Groups",
    render: groupsTab,
    anyOf: [{ "identity/group/name/": ["list"] }],
  },
  { id: "roles", title: "Roles", render: rolesTab, anyOf: [{ "sys/auth": ["read"] }] },
  { id: "tokens", title: "Tokens", render: tokensTab, anyOf: [LIST_TOKENS, CREATE_TOKENS] },
  { id: "principals", title: "Principals", render: principalsTab, anyOf: [OPERATOR] },
  { id: "explain", title: "Explain", render: explainTab, anyOf: [OPERATOR] },
];

export function accessView({ session, parameters }) {
  async function render() {
    const tabs = await session.permissions.filter(ACCESS_TABS);
    const current = tabs.find((tab) => tab.id === parameters.tab) ?? tabs[0] ?? ACCESS_TABS[0];
    const link = (tab) =>
      h(
        "a",
        { href: href("access", { tab: tab.id }), "aria-current": tab === current && "page" },
        tab.title,
      );
    return [
      h("nav", { class: "tabs", "aria-label": "Access" }, tabs.map(link)),
      current.render(session, parameters),
    ];
  }
  return [pageHeader("Access", "Policies, groups, roles, tokens and principals"), load(render)];
}
