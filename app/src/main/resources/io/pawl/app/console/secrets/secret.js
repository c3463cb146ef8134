// One secret with its versions. Opening it reads only metadata.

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
  load,
  placeholder,
  submitButton,
  table,
  time,
  toast,
} from "../lib/widgets.js";
import { decode } from "./content.js";
import { diff } from "./diff.js";
import { editSecret } from "./editor.js";

export async function secretDetails(secret) {
  // A policy may grant the value without its metadata.
  const versions = await secret.history().catch(onStatus(404, [])).catch(onStatus(403, null));
  if (versions === null) {
    const text = "You may not read this secret's metadata, but you may be able to read its value.";
    return [
      valueCard(secret),
      card("Versions", null, placeholder("lock", "Permission denied", text)),
    ];
  }
  if (versions.length === 0) {
    const link = h(
      "a",
      { href: href("secrets", { path: `${secret.path}/` }) },
      "Open as a directory",
    );
    return placeholder("secret", "No such secret", "Nothing is stored at this path.", link);
  }
  const [current] = versions;
  return [
    current.deleted ? deletedCard(secret, current) : valueCard(secret, current),
    secret.isVersioned && versionsCard(secret, versions),
  ];
}

function valueCard(secret, current) {
  const concealed = h(
    "div",
    { class: "concealed" },
    h("span", { "aria-hidden": "true" }, "•".repeat(16)),
    h("small", {}, "Revealing, copying or editing reads the value, which is audited."),
  );
  const body = h("div", {}, concealed);

  async function toggle({ currentTarget }) {
    const isConcealed = body.contains(concealed);
    fill(body, isConcealed ? revealed(await secret.read(current?.version)) : concealed);
    fill(currentTarget, isConcealed ? "Hide" : "Reveal");
  }

  const actions = [
    button("Reveal", toggle),
    button("Copy", async () => copy(decode(await secret.read(current?.version)).text)),
    button("Edit", () => editSecret(secret)),
    current && button("Delete", () => confirmDeletion(secret, current)),
  ];
  return card("Value", actions, body);
}

function revealed(value) {
  const { format, text, fields } = decode(value);
  if (!fields) {
    const note = format === "Base64" && h("small", {}, "Binary data, shown in Base64");
    return h("div", { class: "body" }, note, h("pre", {}, text));
  }
  const columns = {
    Field: ([name]) => h("strong", {}, name),
    Value: ([, content]) => h("pre", {}, content),
    Actions: ([name, content]) =>
      button("Copy", () => copy(content), { "aria-label": `Copy ${name}` }),
  };
  return table(columns, fields);
}

async function copy(text) {
  if (!navigator.clipboard) {
    throw new Error("The browser allows copying only over HTTPS. Reveal the value and select it.");
  }
  await navigator.clipboard.writeText(text);
  toast("Copied to the clipboard.");
}

function confirmDeletion(secret, current) {
  const text = secret.isVersioned
    ? "Applications can no longer read it. Its versions are kept, so you can restore it."
    : "This mount keeps no versions, so the secret cannot be restored.";
  const submit = () => report(secret.delete(current), `Deleted ${secret.path}.`);
  const confirm = submitButton("Delete", "danger");
  dialog({ title: `Delete ${secret.path}?`, content: h("p", {}, text), confirm, submit });
}

function deletedCard(secret, current) {
  const restore = () => report(secret.undelete(current), `Restored ${secret.path}.`);
  const text = "Applications cannot read it until it is restored.";
  return card(
    "Value",
    null,
    placeholder("secret", "This secret is deleted", text, button("Restore", restore)),
  );
}

function versionsCard(secret, versions) {
  const [current] = versions;
  const readable = versions.filter((version) => !version.deleted);
  const status = (it) =>
    it.deleted ? badge("deleted", "bad") : it === current && badge("current", "good");
  const action = (label, { version }, run) =>
    button(label, run, { "aria-label": `${label}: version ${version}` });
  const columns = {
    Version: (it) => h("span", { class: "actions" }, h("strong", {}, it.version), status(it)),
    Stored: ({ stored }) => time(stored),
    Size: ({ length }) => bytes(length),
    Type: ({ type }) => type,
    Actions: (it) =>
      it !== current &&
      !it.deleted && [
        action("Compare", it, () => compare(secret, readable, it)),
        action("Roll back", it, () => confirmRollback(secret, it, current)),
      ],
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
