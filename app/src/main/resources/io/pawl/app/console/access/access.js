// The Access view, with its tabs for policies and roles.

import { url } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { href } from "../lib/route.js";
import {
  badge,
  badges,
  button,
  card,
  dialog,
  icon,
  load,
  pageHeader,
  placeholder,
  table,
} from "../lib/widgets.js";
import { explainLink, explainTab } from "./explain.js";
import { tokensTab } from "./tokens.js";

const TABS = [
  { id: "policies", title: "Policies", render: policiesTab },
  { id: "roles", title: "Roles", render: rolesTab },
  { id: "tokens", title: "Tokens", render: tokensTab },
  { id: "explain", title: "Explain", render: explainTab },
];

const METHODS_WITH_ROLES = ["approle", "jwt", "kubernetes"];

export function accessView({ api, parameters }) {
  const current = TABS.find((tab) => tab.id === parameters.tab) ?? TABS[0];
  const link = (tab) =>
    h(
      "a",
      { href: href("access", { tab: tab.id }), "aria-current": tab === current && "page" },
      tab.title,
    );
  return [
    pageHeader("Access", "Policies, login roles and tokens"),
    h("nav", { class: "tabs", "aria-label": "Access" }, TABS.map(link)),
    current.render(api, parameters),
  ];
}

function policiesTab(api, { policy = "default" }) {
  async function names() {
    const link = (name) =>
      h(
        "a",
        {
          class: "entry",
          href: href("access", { policy: name }),
          "aria-current": name === policy && "true",
        },
        icon("shield"),
        name,
      );
    return table({ Name: link }, await api.list("/v1/sys/policies/acl"));
  }
  async function source() {
    if (policy === "root") {
      return placeholder(
        "shield",
        "Unrestricted",
        "The root policy permits everything, and has no rules.",
      );
    }
    const { data } = await api.get(url`/v1/sys/policies/acl/${policy}`);
    return h("pre", { class: "body" }, data.policy);
  }
  return h(
    "div",
    { class: "split" },
    card("Policies", null, load(names)),
    card(policy, null, load(source)),
  );
}

function rolesTab(api) {
  return load(async () => {
    const { data } = await api.get("/v1/sys/auth");
    const methods = Object.entries(data).filter(([, { type }]) =>
      METHODS_WITH_ROLES.includes(type),
    );
    if (methods.length === 0) {
      return placeholder(
        "shield",
        "No login methods with roles",
        "Enable one with `vault auth enable approle`.",
      );
    }
    return methods.map(([path, { type }]) =>
      card(
        `auth/${path}`,
        badge(type),
        load(() => roles(api, `auth/${path}`)),
      ),
    );
  });
}

async function roles(api, mount) {
  const names = await api.list(`/v1/${mount}role`);
  const columns = {
    Role: (name) => h("strong", {}, name),
    Actions: (name) => [
      button("Settings", () => showRole(api, mount, name), { "aria-label": `Settings of ${name}` }),
      explainLink(mount + name),
    ],
  };
  const empty = placeholder(
    "shield",
    "No roles",
    `Create one with \`vault write ${mount}role/NAME\`.`,
  );
  return names.length > 0 ? table(columns, names) : empty;
}

function showRole(api, mount, name) {
  async function render() {
    const { data } = await api.get(`/v1/${mount}role/` + url`${name}`);
    const settings = Object.entries(data).filter(([, value]) => isSet(value));
    return table(
      { Setting: ([key]) => h("span", { class: "mono" }, key), Value: setting },
      settings,
    );
  }
  dialog({ title: mount + name, content: h("div", { class: "card" }, load(render)) });
}

function isSet(value) {
  return value instanceof Object ? Object.keys(value).length > 0 : Boolean(value);
}

function setting([key, value]) {
  if (Array.isArray(value)) {
    return badges(value);
  }
  if (/_(ttl|period)$/.test(key)) {
    return h("span", { title: `${value} seconds` }, duration(value));
  }
  return typeof value === "string" ? value : JSON.stringify(value);
}
