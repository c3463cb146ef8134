// External groups. The API keeps a group and its alias apart, but one form edits both.

import { onStatus, url } from "../lib/api.js";
import { Collection } from "../lib/collection.js";
import { choice, LIST } from "../lib/settings.js";
import { card, load, placeholder } from "../lib/widgets.js";

const GROUPS = {
  noun: "group",
  directory: "identity/group/name/",
  consequence: "Its members lose its policies at once.",
};

const POLICIES = {
  name: "policies",
  label: "Policies",
  kind: LIST,
  listed: true,
  hint: "A change applies to signed-in members at once.",
};

const ALIAS = {
  name: "alias",
  label: "Group at the provider",
  listed: true,
  hint: "Exactly as the groups claim spells it. Without it, the group has no members.",
};

class Groups extends Collection {
  async read(name) {
    const { id, policies, alias } = await super.read(name);
    return { id, policies, aliasId: alias.id, alias: alias.name, method: alias.mount_accessor };
  }

  create(name, values) {
    return this.update(name, values);
  }

  async update(name, { policies, alias, method }) {
    const old = await this.read(name).catch(onStatus(404, {}));
    const isNewAlias = alias !== undefined && (alias !== old.alias || method !== old.method);
    // In this order, the old alias's members never receive the new policies, whichever step fails.
    if (isNewAlias && old.aliasId) {
      await this.api.send("DELETE", url`/v1/identity/group-alias/id/${old.aliasId}`);
    }
    await super.update(name, { type: "external", policies });
    if (isNewAlias && alias) {
      const { id } = await this.read(name);
      const fields = { name: alias, mount_accessor: method, canonical_id: id };
      await this.api.post("/v1/identity/group-alias", fields);
    }
  }
}

export function groupsTab(session) {
  return load(async () => {
    const settings = [POLICIES, ...(await aliasSettings(session))];
    const groups = new Groups(session, { ...GROUPS, settings });
    const actions = (name) => [groups.editButton(name), groups.deleteButton(name)];
    const text =
      "A group gives policies to the members of a group at your identity provider. It needs an OIDC or JWT login method, which you add under Roles.";
    const list = await groups.table(actions, placeholder("shield", "No groups", text));
    return card("Groups", groups.createButton(), list);
  });
}

/** There are none unless the user can see a login method that has groups. */
async function aliasSettings({ api }) {
  const { data } = await api.get("/v1/sys/auth").catch(onStatus(403, { data: {} }));
  const methods = Object.entries(data)
    .filter(([, { type }]) => type === "oidc" || type === "jwt")
    .map(([path, { accessor }]) => [accessor, `auth/${path}`]);
  const kind = choice(Object.fromEntries(methods));
  return methods.length > 0
    ? [ALIAS, { name: "method", label: "Login method", kind, listed: true }]
    : [];
}
