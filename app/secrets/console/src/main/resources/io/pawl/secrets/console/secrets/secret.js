// One secret with its versions. Opening it reads only metadata.

import { onStatus } from "../lib/api.js";
import { confirmDanger, dialog } from "../lib/dialog.js";
import { fill, h } from "../lib/dom.js";
import { bytes } from "../lib/format.js";
import { href, navigate } from "../lib/route.js";
import {
  badge,
  button,
  card,
  field,
  load,
  placeholder,
  submitButton,
  table,
  time,
  toast,
} from "../lib/widgets.js";
import { diff } from "./diff.js";
import { metadataCard } from "./metadata.js";
import { createSecret, valueCard } from "./value.js";

export async function secretDetails(secret) {
  const [value, ...others] = await cards(secret, refresh);
  const region = h("div", { class: "stack" }, others);

  /** Keeps the value's card, which may hold a draft. */
  function refresh() {
    const render = async () => (await cards(secret, refresh)).slice(1);
    fill(region, load(render));
  }
  return [value, region];
}

/** The first card is for the value. */
async function cards(secret, onStale) {
  // A policy may grant the value without its metadata.
  const history =
    (await secret.may("inspect")) &&
    (await secret.history().catch(onStatus(404, [])).catch(onStatus(403, null)));
  if (!history) {
    return Promise.all([valueCard(secret, null, onStale), deletionCard(secret, null)]);
  }
  const metadata = secret.isVersioned && (await secret.metadata().catch(onStatus(404, null)));
  if (!metadata) {
    return history.length > 0
      ? Promise.all([valueCard(secret, history[0], onStale), deletionCard(secret, history[0])])
      : [missing(secret)];
  }
  const versions = history.map((it) => ({
    ...it,
    destroyed: metadata.versions[it.version]?.destroyed,
  }));
  const [current] = versions;
  const hasValue = current !== undefined && !current.deleted;
  return Promise.all([
    hasValue ? valueCard(secret, current, onStale) : deletedCard(secret, current),
    versionsCard(secret, versions),
    metadataCard(secret, metadata),
    deletionCard(secret, current, { hasValue, hasMetadata: true }),
  ]);
}

function missing(secret) {
  const target = href("secrets", { path: `${secret.path}/` });
  const actions = h(
    "div",
    { class: "actions" },
    secret.offer(
      "create",
      button("Create it", () => createSecret(secret)),
    ),
    h("a", { class: "button", href: target }, "Open as a directory"),
  );
  return placeholder("secret", "No such secret", "Nothing is stored at this path.", actions);
}

/** A deletion is conditional. Without the metadata, only a read tells which version is current. */
async function deletionCard(secret, current, { hasValue = true, hasMetadata = false } = {}) {
  const offer = async (action, label, run) =>
    (await secret.may(action)) && button(label, run, { class: "destructive" });
  const remove = async () => confirmDeletion(secret, current ?? (await secret.read()));
  const actions = await Promise.all([
    hasValue && offer("delete", "Delete", remove),
    hasMetadata && offer("purge", "Delete permanently", () => confirmPurge(secret, current)),
  ]);
  return actions.some(Boolean) && card("Delete this secret", actions);
}

async function consequenceOfDeletion(secret) {
  if (!secret.isVersioned) {
    return "This mount keeps no versions, so the secret cannot be restored.";
  }
  const kept = "Applications can no longer read it. Its versions are kept";
  return (await secret.may("restore"))
    ? `${kept}, so you can restore it.`
    : `${kept}, but your policies do not let you restore it here. An operator can.`;
}

async function confirmDeletion(secret, current) {
  const text = await consequenceOfDeletion(secret);
  const submit = () => report(secret.delete(current), `Deleted ${secret.path}.`);
  confirmDanger({ title: `Delete ${secret.path}?`, text, action: "Delete", submit });
}

function confirmDestruction(secret, chosen) {
  confirmDanger({
    title: `Destroy version ${chosen.version}?`,
    text: "Its value cannot be restored. The other versions are kept.",
    action: "Destroy",
    submit: () => report(secret.destroy(chosen), `Destroyed version ${chosen.version}.`),
  });
}

function confirmPurge(secret, current) {
  confirmDanger({
    title: `Delete ${secret.path} permanently?`,
    text: "All its versions and its metadata are removed, and cannot be restored.",
    action: "Delete permanently",
    name: secret.name.split("/").at(-1),
    submit: () => report(secret.purge(current), `Permanently deleted ${secret.path}.`),
  });
}

/** @param current undefined if only metadata has been stored */
function deletedCard(secret, current) {
  const restore = () => report(secret.undelete(current), `Restored ${secret.path}.`);
  const actions = h(
    "div",
    { class: "actions" },
    current && !current.destroyed && secret.offer("restore", button("Restore", restore)),
    secret.offer(
      "replace",
      button("Store a new value", () => createSecret(secret)),
    ),
  );
  const title = current ? "This secret is deleted" : "This secret has no value";
  return card("Value", null, placeholder("secret", title, "Applications cannot read it.", actions));
}

function versionsCard(secret, versions) {
  const [current] = versions;
  const readable = versions.filter((version) => !version.deleted);
  const status = (it) =>
    it.deleted
      ? badge(it.destroyed ? "destroyed" : "deleted", "bad")
      : it === current && badge("current", "good");
  function actions(it) {
    function offer(action, label, run) {
      const name = `${label}: version ${it.version}`;
      const attributes = { "aria-label": name, class: action === "destroy" && "destructive" };
      return secret.offer(action, button(label, run, attributes));
    }
    const isEarlier = it !== current && !it.deleted;
    return [
      isEarlier && offer("read", "Compare", () => compare(secret, readable, it)),
      isEarlier && offer("edit", "Roll back", () => confirmRollback(secret, it, current)),
      !it.destroyed && offer("destroy", "Destroy", () => confirmDestruction(secret, it)),
    ];
  }
  const columns = {
    Version: (it) => h("span", { class: "actions" }, h("strong", {}, it.version), status(it)),
    Stored: ({ stored }) => time(stored),
    Size: ({ length }) => bytes(length),
    Type: ({ type }) => type,
    Actions: actions,
  };
  return card("Versions", null, table(columns, versions));
}

function compare(secret, versions, older) {
  const result = h("div", {});
  function show() {
    const render = async () =>
      diff(...(await Promise.all([secret.read(from.value), secret.read(to.value)])));
    fill(result, load(render));
  }
  function picker(chosen) {
    const option = (it) =>
      h("option", { value: it.version, selected: it === chosen }, `Version ${it.version}`);
    return h("select", { onchange: show }, versions.map(option));
  }
  const [from, to] = [picker(older), picker(versions[0])];
  const pickers = h("div", { class: "actions" }, field("From", from), field("To", to));
  dialog({ title: "Compare versions", content: [pickers, result] });
  show();
}

function confirmRollback(secret, { version }, current) {
  async function submit() {
    const value = await secret.read(version);
    return report(secret.write(value, current), `Rolled back to version ${version}.`);
  }
  dialog({
    title: `Roll back to version ${version}?`,
    content: h("p", {}, "Its value is read and stored again as a new version."),
    confirm: submitButton("Roll back"),
    submit,
  });
}

/** Awaits a conditional write, and shows the secret as it is now. */
async function report(write, success) {
  const conflict = "Nothing was done, because the secret has changed since you opened it.";
  toast(await write.then(() => success, onStatus(412, conflict)));
  navigate();
}
