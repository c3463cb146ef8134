// The Secrets view: the KV mounts, their directories, and search by path.

import { onStatus } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { bytes } from "../lib/format.js";
import { href, navigate } from "../lib/route.js";
import {
  badge,
  button,
  card,
  dialog,
  field,
  form,
  icon,
  input,
  load,
  notice,
  pagedTable,
  pageHeader,
  placeholder,
  submitButton,
  table,
  time,
} from "../lib/widgets.js";
import { createSecret } from "./editor.js";
import { secretDetails } from "./secret.js";
import { locate } from "./store.js";

export function secretsView({ api, parameters: { path = "", search = "" } }) {
  const directory = path.slice(0, path.lastIndexOf("/") + 1);
  const actions = [
    button("Go to path", () => goToPath(path)),
    button("New secret", () => createSecret(api, directory), { class: "primary" }),
  ];
  if (!path) {
    return [pageHeader("Secrets", "Choose a KV mount", actions), load(() => mounts(api))];
  }
  const nav = h("nav", { class: "breadcrumbs", "aria-label": "Path" }, breadcrumbs([]));
  async function render() {
    const entry = await locate(api, path);
    fill(nav, breadcrumbs([entry.mount, ...segments(entry.name)]));
    return entry.isDirectory ? directoryCard(entry, search) : secretDetails(entry);
  }
  return [pageHeader(segments(path).at(-1) ?? path, nav, actions), load(render)];
}

/** Splits `a/b/c` into `a/`, `b/` and `c`. */
function segments(path) {
  return path.match(/[^/]+\/?/g) ?? [];
}

function breadcrumbs(parts) {
  const link = (part, i) =>
    h(
      "a",
      { href: href("secrets", { path: parts.slice(0, i + 1).join("") }) },
      part.replace(/\/$/, ""),
    );
  return [h("a", { href: href("secrets") }, "Secrets"), parts.map(link)];
}

function entryLink(directory, name) {
  const target = href("secrets", { path: directory + name });
  return h(
    "a",
    { class: "entry", href: target },
    icon(name.endsWith("/") ? "directory" : "secret"),
    name,
  );
}

function goToPath(current) {
  const path = input({ name: "path", value: current, required: true, class: "mono" });
  dialog({
    title: "Go to path",
    content: field(
      "Path",
      path,
      "A secret such as `secret/app/db`, or a directory such as `secret/app/`.",
    ),
    confirm: submitButton("Open"),
    submit: (fields) => navigate(href("secrets", fields)),
  });
}

/** A policy often grants a subdirectory without the directories above it. */
function unlistable(what, path) {
  const text = `You may not list ${what}. If your policies grant a path below, go there directly.`;
  return placeholder(
    "lock",
    "Permission denied",
    text,
    button("Enter a path", () => goToPath(path)),
  );
}

async function mounts(api) {
  const response = await api.get("/v1/sys/mounts").catch(onStatus(403, null));
  if (!response) {
    return unlistable("the mounts", "secret/");
  }
  const kvMounts = Object.entries(response.data).filter(([, mount]) => mount.type === "kv");
  if (kvMounts.length === 0) {
    return placeholder("directory", "No KV mounts", "Add one with `vault secrets enable kv-v2`.");
  }
  const columns = {
    Mount: ([path]) => entryLink("", path),
    Type: ([, { options }]) => badge(`KV version ${options.version}`),
    Description: ([, { description }]) => description || null,
  };
  return card("Mounts", null, table(columns, kvMounts));
}

function directoryCard(directory, search) {
  const { path } = directory;
  const label = "Search paths below this directory";
  const searchForm = form(
    { class: "search", role: "search" },
    (fields) => navigate(href("secrets", fields.search ? { path, ...fields } : { path })),
    icon("search"),
    input({
      name: "search",
      type: "search",
      value: search,
      placeholder: label,
      "aria-label": label,
    }),
  );
  const render = () =>
    (search ? matches(directory, search) : children(directory)).catch(
      onStatus(403, unlistable("this directory", path)),
    );
  return card(search ? "Search results" : "Contents", searchForm, load(render));
}

async function children(directory) {
  const pager = await directory.children();
  if (!pager) {
    const text =
      "Its secrets are listed by their full paths, without subdirectories. Search to narrow them down.";
    return [notice("accent", "This directory is large", text), await matches(directory, "")];
  }
  const columns = { Name: (name) => entryLink(directory.path, name) };
  const empty = placeholder(
    "directory",
    "No secrets here yet",
    "Create the first one with New secret.",
  );
  return pagedTable(columns, pager, empty);
}

function matches(directory, search) {
  const columns = {
    Path: ({ name }) => entryLink(directory.path, name.slice(directory.name.length)),
    Version: ({ version }) => version,
    Size: ({ length }) => bytes(length),
    Stored: ({ stored }) => time(stored),
  };
  const empty = placeholder(
    "search",
    "No matches",
    "No secret that you may read has this text in its path.",
  );
  return pagedTable(columns, (cursor) => directory.search(search, cursor), empty);
}
