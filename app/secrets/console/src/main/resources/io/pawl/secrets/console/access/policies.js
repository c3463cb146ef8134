// Shows and edits policies. The member parses a policy before it stores it, and says what is wrong.

import { onStatus } from "../lib/api.js";
import { Collection } from "../lib/collection.js";
import { h } from "../lib/dom.js";
import { href } from "../lib/route.js";
import { CODE } from "../lib/settings.js";
import { card, icon, load, placeholder, table } from "../lib/widgets.js";

const EXAMPLE = `path "secret/data/TEAM/*" {
  capabilities = ["create", "read", "update", "delete"]
}

path "secret/metadata/TEAM/*" {
  capabilities = ["read", "list"]
}

path "secret/undelete/TEAM/*" {
  capabilities = ["update"]
}
`;

const POLICIES = {
  noun: "policy",
  directory: "sys/policies/acl/",
  settings: [
    {
      name: "policy",
      label: "Rules",
      kind: CODE,
      initial: EXAMPLE,
      required: true,
      hint: "HCL or JSON. In KV version 2, values are below `MOUNT/data/`, and listings below `MOUNT/metadata/`.",
    },
  ],
  consequence: "Every token that has this policy loses its rules at once.",
  link: (policy) => href("access", { policy }),
};

export function policiesTab(session, { policy = "default" }) {
  const policies = new Collection(session, POLICIES);
  const link = (name) =>
    h(
      "a",
      { class: "entry", href: POLICIES.link(name), "aria-current": name === policy && "true" },
      icon("shield"),
      name,
    );
  const list = load(async () => table({ Name: link }, await policies.names()));
  return h(
    "div",
    { class: "split" },
    card("Policies", policies.createButton(), list),
    load(() => policyCard(policies, policy)),
  );
}

async function policyCard(policies, name) {
  if (name === "root") {
    const text = "The root policy permits everything, and has no rules.";
    return card(name, null, placeholder("shield", "Unrestricted", text));
  }
  const stored = await policies.read(name).catch(onStatus([403, 404], null));
  if (!stored) {
    const text = "This one does not exist, or you may not read it.";
    return card(name, null, placeholder("shield", "Choose a policy", text));
  }
  const actions = [policies.editButton(name), name !== "default" && policies.deleteButton(name)];
  return card(name, actions, h("pre", { class: "body" }, stored.policy));
}
