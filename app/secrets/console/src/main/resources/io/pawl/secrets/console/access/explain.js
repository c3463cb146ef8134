// Explains an access decision. The member decides; this module only presents its reasons.

import { url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { href, navigate } from "../lib/route.js";
import {
  badge,
  badges,
  card,
  field,
  form,
  input,
  load,
  notice,
  submitButton,
  table,
} from "../lib/widgets.js";
import { Entry, findMount } from "../secrets/store.js";
import { OPERATOR } from "../session/permissions.js";

export function explainLink({ permissions }, principal) {
  const target = href("access", { tab: "explain", principal });
  return permissions.offer(
    OPERATOR,
    h("a", { class: "button", href: target, "aria-label": `Explain ${principal}` }, "Explain"),
  );
}

export function explainTab(session, { principal = "", path = "", policyPath }) {
  const { api } = session;
  const query = form(
    { class: "body stack" },
    (fields) => navigate(href("access", { tab: "explain", ...fields })),
    h(
      "div",
      { class: "columns" },
      field(
        "Principal",
        input({ name: "principal", value: principal, required: true }),
        "A person, an application, a group, a token's accessor, or a role such as `approle/billing`.",
      ),
      field(
        "Path",
        input({ name: "path", value: path, required: true, autofocus: principal !== "" }),
        "A secret, such as `secret/app/db`. End it with a slash for a listing.",
      ),
    ),
    field(
      "Path from a policy",
      h("input", { type: "checkbox", name: "policyPath", checked: Boolean(policyPath) }),
      "For any other request, such as `transit/encrypt/orders` or `secret/destroy/app/db`.",
    ),
    h("div", {}, submitButton("Explain")),
  );
  async function render() {
    const target = policyPath
      ? path
      : new Entry(session, await findMount(api, path), path).policyPath;
    return result(await api.get(url`/v1/access/${principal}?path=${target}`));
  }
  return [
    card("Explain an access decision", null, query),
    principal !== "" && path !== "" && h("div", { "aria-live": "polite" }, load(render)),
  ];
}

function result(explanation) {
  const { denied, groups = [], matches, notes = [] } = explanation;
  const policies = [...explanation.policies, ...groups.flatMap((group) => group.policies)];
  const decisive = denied || policies.includes("root") ? null : matches[0];
  const columns = {
    Pattern: ({ rule }) => h("span", { class: "mono" }, rule.path),
    Capabilities: ({ rule }) => badges(rule.capabilities),
    "From policies": (match) => match.policies.join(", "),
    Effect: (match) => (match === decisive ? badge("decides", "accent") : badge("overridden")),
  };
  const subject = `The ${explanation.kind} ${explanation.principal}`;
  const note = "In order of precedence. Only the first one counts";
  return [
    verdict({ ...explanation, policies, principal: explanation.person ?? explanation.principal }),
    notes.length > 0 && notice("accent", subject, notes.join(" ")),
    matches.length > 0 && card("Matching rules", note, table(columns, matches)),
    groups.length > 0 && groupsCard(groups),
  ];
}

function groupsCard(groups) {
  const columns = {
    Group: ({ name }) => h("strong", {}, name),
    Policies: ({ policies }) => badges(policies),
  };
  return card("Policies from groups", null, table(columns, groups));
}

function verdict({ principal, policies, denied, matches: [first] }) {
  if (denied) {
    return notice(
      "bad",
      "Denied",
      `${principal} was suspended with \`pawl deny\`, so no rule counts.`,
    );
  }
  if (policies.includes("root")) {
    return notice("good", "Allowed: everything", `${principal} has the root policy.`);
  }
  if (!first) {
    return notice(
      "bad",
      "Denied",
      `No rule matches this path in the policies of ${principal}: ${policies.join(", ")}.`,
    );
  }
  const { path, capabilities } = first.rule;
  const reason = `The most specific rule that applies to ${principal} is \`${path}\`.`;
  return capabilities.length === 0 || capabilities.includes("deny")
    ? notice("bad", "Denied", reason)
    : notice("good", `Allowed: ${capabilities.join(", ")}`, reason);
}
