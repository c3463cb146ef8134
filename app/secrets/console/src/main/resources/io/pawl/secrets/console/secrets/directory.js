// A directory of a KV mount, and search by path.

import { onStatus } from "../lib/api.js";
import { dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { bytes } from "../lib/format.js";
import { href, navigate } from "../lib/route.js";
import {
  badge,
  button,
  card,
  field,
  icon,
  input,
  load,
  notice,
  pagedTable,
  pager,
  placeholder,
  searchForm,
  submitButton,
  time,
} from "../lib/widgets.js";
import { PAGE_SIZE } from "./store.js";
import { createSecret } from "./value.js";

export function entryLink(directory, name, mark) {
  const target = href("secrets", { path: directory + name });
  return h(
    "a",
    { class: "entry", href: target },
    icon(name.endsWith("/") ? "directory" : "secret"),
    name,
    mark,
  );
}

export function goToPath(current) {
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
function unlistable(path) {
  const text =
    "You may not list this directory, but you can open a path below it that your policies grant.";
  return placeholder(
    "directory",
    "Go to your secrets",
    text,
    button("Enter a path", () => goToPath(path)),
  );
}

export function directoryCard(directory, search) {
  const { path } = directory;
  const onSearch = (text) => navigate(href("secrets", text ? { path, search: text } : { path }));
  const actions = [
    directory.offer("list", searchForm("Search paths below this directory", search, onSearch)),
    directory.offer(
      "createBelow",
      button("New secret", () => createSecret(directory), { class: "primary" }),
    ),
  ];
  const render = () =>
    (search ? matches(directory, search) : children(directory)).catch(
      onStatus(403, unlistable(path)),
    );
  return card(search ? "Search results" : "Contents", actions, load(render));
}

async function children(directory) {
  const entries = await directory.children();
  if (!entries) {
    const text =
      "Its secrets are listed by their full paths, without subdirectories. Search to narrow them down.";
    return [notice("accent", "This directory is large", text), await matches(directory, "")];
  }
  const columns = {
    Name: ({ name, isDeleted }) =>
      entryLink(directory.path, name, isDeleted && badge("deleted", "bad")),
  };
  const empty = placeholder(
    "directory",
    "No secrets here yet",
    "A directory exists as soon as a secret is stored below it.",
  );
  return pagedTable(columns, pager(entries, PAGE_SIZE), empty);
}

function matches(directory, search) {
  const columns = {
    Path: ({ name }) => entryLink("", directory.mount + name),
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
