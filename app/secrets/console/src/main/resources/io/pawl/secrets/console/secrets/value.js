// Shows, edits and creates values. Every write is conditional, so none overwrites a change unseen.

import { onStatus } from "../lib/api.js";
import { dialog } from "../lib/dialog.js";
import { fill, h } from "../lib/dom.js";
import { href, navigate } from "../lib/route.js";
import { copy, download } from "../lib/transfer.js";
import {
  button,
  card,
  field,
  form,
  iconButton,
  input,
  notice,
  select,
  submitButton,
  toast,
} from "../lib/widgets.js";
import { decode, join, split } from "./content.js";
import { Editor } from "./editor.js";

/**
 * @param current the metadata of the current version, if the user may read it
 * @param onStale called on finding that the secret has changed since then
 */
export async function valueCard(secret, current, onStale) {
  async function read() {
    const value = await secret.read();
    if (current && value.etag !== String(current.etag)) {
      onStale();
    }
    return value;
  }
  const [mayRead, mayEdit] = await Promise.all([secret.may("read"), secret.may("edit")]);
  const prompt = (...content) => h("div", { class: "body actions muted" }, content);
  if (!mayRead) {
    const replace = button("Replace", () => createSecret(secret, current));
    const note = "Your policies do not let you read the value.";
    return card("Value", current && secret.offer("replace", replace), prompt(note));
  }

  // Even the names of the fields are encrypted, so showing them takes an audited read.
  const show = async () => fill(body, editForm(secret, await read(), mayEdit, onStale)).focus();
  const note = "This reads the secret, which is audited. Values stay masked until you reveal them.";
  const showButton = button("Show fields", show, { class: "primary" });
  const body = h("div", { tabindex: -1 }, prompt(showButton, note));
  const actions = [
    iconButton("copy", "Copy the secret", async () => copy(decode(await read()).text)),
    iconButton("download", "Download the secret", async () =>
      download(secret.name.split("/").at(-1), (await read()).bytes),
    ),
  ];
  return card("Value", actions, body);
}

function editForm(secret, original, mayEdit, onStale) {
  let base = original;
  const editor = new Editor(split(original), { readonly: !mayEdit, onChange });
  const conflict = h("div", { role: "alert", tabindex: -1 });
  const summary = h("span", { role: "status" });
  const discard = button("Discard", () => navigate());
  // The second half of a double click must not confirm a conflict that the first has found.
  const onclick = (event) => event.detail > 1 && event.preventDefault();
  const actions = h("div", { class: "actions", onclick }, discard, submitButton("Save"));
  const footer = h("footer", { hidden: true }, summary, actions);

  function onChange() {
    fill(summary, h("strong", {}, "Unsaved: "), editor.summary());
    footer.hidden = !editor.summary();
  }

  async function save() {
    if (!editor.summary()) {
      return;
    }
    const value = join(editor.draft);
    const latest = base ?? original;
    // A media type such as text/csv is kept as long as the format is.
    const type = decode(value).format === decode(latest).format ? latest.type : value.type;
    editor.element.inert = true;
    const version = await secret
      .write({ ...value, type }, base)
      .catch(onStatus(412, null))
      .finally(() => (editor.element.inert = false));
    if (version) {
      finish(`Saved version ${version}.`);
      return;
    }
    base = await secret.read().catch(onStatus(404, null));
    // An earlier attempt may have succeeded although its response was lost.
    if (base && String(base.bytes) === String(value.bytes) && base.type === type) {
      finish(`Version ${base.version} already has your changes.`);
      return;
    }
    const title = "Nothing was saved, because the secret changed while you were editing";
    fill(conflict, notice("warn", title, reconcile(editor, base))).focus();
    onStale();
  }

  function finish(message) {
    // Otherwise, navigating would ask whether to discard the draft.
    editor.element.remove();
    toast(message);
    navigate();
  }
  return form({ class: "value-form" }, save, conflict, editor.element, footer);
}

/** Merges someone else's version into the draft if it can, and says what saving would do now. */
function reconcile(editor, theirs) {
  if (!theirs) {
    return "It was deleted. Saving creates it again.";
  }
  const { isSingle, fields } = split(theirs);
  if (isSingle !== editor.draft.isSingle) {
    return `Version ${theirs.version} has another format. Saving replaces all of it.`;
  }
  const { changed, overwritten } = editor.rebase(fields);
  if (!editor.summary()) {
    return `Version ${theirs.version} already has your changes, and is shown below.`;
  }
  const list = (names) => names.map((name) => `\`${name}\``).join(", ");
  const outcome =
    overwritten.length > 0
      ? `Saving overwrites its change to ${list(overwritten)}. Reveal a field to compare, or undo your change.`
      : "Save again to add your changes to it.";
  return `Version ${theirs.version} changed ${list(changed) || "no field"}. ${outcome}`;
}

/**
 * @param entry the directory or the secret whose path the form starts with
 * @param base the version to replace, for a user who may not read it
 */
export function createSecret(entry, base = null) {
  const editors = {
    fields: new Editor({ isSingle: false, fields: [] }),
    single: new Editor({ isSingle: true, fields: [] }),
  };
  const slot = h("div", {}, editors.fields.element);
  const onchange = ({ target }) => fill(slot, editors[target.value].element);

  async function submit({ path, shape }) {
    const { draft } = editors[shape];
    if (draft.fields.length === 0) {
      throw new Error("The secret has no fields. Add at least one.");
    }
    const secret = await entry.locate(path);
    if (!(await secret.write(join(draft), base).catch(onStatus(412, null)))) {
      throw new Error(
        base
          ? `${path} has changed since you opened it. Reload the page, and try again.`
          : `${path} already exists. Choose another path, or open the secret to edit it.`,
      );
    }
    toast(`${base ? "Replaced" : "Created"} ${path}.`);
    navigate(href("secrets", { path }));
  }

  const readonly = base !== null;
  const path = input({ name: "path", value: entry.path, required: true, readonly, class: "mono" });
  const shape = select({ name: "shape", onchange }, { fields: "Fields", single: "Single value" });
  dialog({
    title: base ? "Replace the whole secret" : "New secret",
    content: [h("div", { class: "columns" }, field("Path", path), field("Content", shape)), slot],
    confirm: submitButton(base ? "Replace" : "Create"),
    submit,
    isDraft: true,
  });
}
