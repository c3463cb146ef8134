// The login methods, each with its configuration and its roles.

import { onStatus } from "../lib/api.js";
import { Collection } from "../lib/collection.js";
import { h } from "../lib/dom.js";
import { choice, FLAG, settingsDialog } from "../lib/settings.js";
import { showCredentials } from "../lib/transfer.js";
import { badge, button, card, load, placeholder, toast } from "../lib/widgets.js";
import { explainLink } from "./explain.js";
import { METHOD_TYPES } from "./methods.js";

const TYPE_TITLES = Object.fromEntries(
  Object.entries(METHOD_TYPES).map(([type, { title }]) => [type, title]),
);

const METHOD_SETTINGS = [
  { name: "description", label: "Description" },
  {
    name: "isListed",
    label: "List it publicly",
    kind: FLAG,
    hint: "A listed OIDC method has a button on the sign-in page.",
  },
];

const METHODS = {
  noun: "login method",
  directory: "sys/auth/",
  naming: {
    label: "Path",
    hint: "Below `auth/`. Clients assume the type, such as `approle` or `oidc`.",
  },
  creation: {
    settings: [{ name: "type", label: "Type", kind: choice(TYPE_TITLES) }, ...METHOD_SETTINGS],
  },
  settings: METHOD_SETTINGS,
  editSuffix: "/tune",
  needsSudo: true,
  consequence: "Its tokens are revoked, and its roles and group aliases are deleted.",
  isIrreplaceable: true,
};

class Methods extends Collection {
  async read(path) {
    const { description, config } = await super.read(path);
    return { description, isListed: config.listing_visibility === "unauth" };
  }

  create(path, { isListed, ...values }) {
    return super.create(path, { ...values, config: visibility(isListed) });
  }

  update(path, { isListed, ...values }) {
    return super.update(path, { ...values, ...visibility(isListed) });
  }
}

function visibility(isListed) {
  return { listing_visibility: isListed ? "unauth" : "hidden" };
}

export function rolesTab(session) {
  const methods = new Methods(session, METHODS);
  return load(async () => {
    const { data } = await session.api.get("/v1/sys/auth");
    const cards = Object.entries(data)
      .filter(([, { type }]) => type in METHOD_TYPES)
      .map(([path, { type }]) => methodCard(session, methods, path.slice(0, -1), type));
    if (cards.length === 0) {
      const text = "Add OIDC for people, and AppRole, Kubernetes or JWT for applications.";
      return placeholder("shield", "No login methods", text, methods.createButton());
    }
    const text = "A role decides who may log in with a method, and which policies they get.";
    return [
      h("div", { class: "page-header muted" }, h("p", {}, text), methods.createButton()),
      h("div", { class: "stack roles" }, await Promise.all(cards)),
    ];
  });
}

async function methodCard(session, methods, path, type) {
  const { title, config, role } = METHOD_TYPES[type];
  const directory = `auth/${path}/role/`;
  const roles = new Collection(session, {
    noun: "role",
    directory,
    settings: role(path),
    creation: { capability: "create" },
    consequence: "It can no longer be used to log in. Its tokens work until they expire.",
  });
  const roleActions = (name) => [
    type === "approle" &&
      roles.actionButton("New secret ID", name, () => issueSecretId(roles, name), "/secret-id"),
    explainLink(session, `auth/${path}/${name}`),
    roles.editButton(name),
    roles.deleteButton(name),
  ];
  async function list() {
    const note = (text) => h("p", { class: "body muted" }, text);
    return (await session.permissions.allow({ [directory]: ["list"] }))
      ? roles.table(roleActions, note("No roles yet."))
      : note("Your policies do not let you list its roles.");
  }
  const actions = [
    roles.createButton({ "aria-label": `New role: ${path}` }),
    config && configureButton(session, path, config),
    methods.editButton(path),
    methods.deleteButton(path),
  ];
  return card([`auth/${path}/ `, badge(title)], actions, await list());
}

function configureButton({ api, permissions }, method, settings) {
  const path = `auth/${method}/config`;
  async function save(values) {
    await api.post(`/v1/${path}`, values);
    toast(`Configured ${method}.`);
  }
  async function open() {
    const { data } = await api.get(`/v1/${path}`).catch(onStatus(404, {}));
    settingsDialog({ title: `Configure ${method}`, settings, current: data, save });
  }
  return permissions.offer(
    { [path]: ["read", "update"] },
    button("Configure", open, { "aria-label": `Configure: ${method}` }),
  );
}

async function issueSecretId(roles, name) {
  const role = await roles.api.get(roles.url(name, "/role-id")).catch(onStatus(403, null));
  const { data } = await roles.api.post(roles.url(name, "/secret-id"));
  showCredentials(`Credentials for ${name}`, "Copy the secret ID now. It cannot be shown again.", {
    ...(role && { "Role ID": role.data.role_id }),
    "Secret ID": data.secret_id,
  });
}
