// Creates and edits secrets. Every write is conditional, so none overwrites a change unseen.

import { onStatus } from "../lib/api.js";
import { dialog } from "../lib/dialog.js";
import { fill, h } from "../lib/dom.js";
import { href, navigate } from "../lib/route.js";
import { button, field, input, notice, submitButton, toast } from "../lib/widgets.js";
import { decode, decodeForEditing, encodeFields } from "./content.js";
import { diff } from "./diff.js";
import { fieldsEditor, fileEditor, textEditor } from "./formats.js";

const BLANK_FIELD = ["", ""];

/** @param entry the directory or the missing secret whose path the form starts with */
export function createSecret(entry) {
  const editors = {
    Fields: fieldsEditor([BLANK_FIELD]),
    JSON: textEditor("JSON"),
    Text: textEditor("Text"),
    Base64: textEditor("Base64"),
    File: fileEditor(),
  };
  const slot = h("div", {}, editors.Fields.element);
  const onchange = ({ target }) => fill(slot, editors[target.value].element);
  const formats = Object.keys(editors).map((format) => h("option", {}, format));

  async function submit({ path, format }) {
    const value = await editors[format].value();
    const secret = await entry.locate(path);
    if (!(await secret.write(value, null).catch(onStatus(412, null)))) {
      throw new Error(
        `${path} already exists. Choose another path, or open the secret to edit it.`,
      );
    }
    toast(`Created ${path}.`);
    navigate(href("secrets", { path }));
  }

  const path = input({ name: "path", value: entry.path, required: true, class: "mono" });
  const format = h("select", { name: "format", onchange }, formats);
  dialog({
    title: "New secret",
    content: [h("div", { class: "field-row" }, field("Path", path), field("Format", format)), slot],
    confirm: submitButton("Create"),
    submit,
    isDraft: true,
  });
}

export async function editSecret(secret) {
  const original = await secret.read();
  const { format, text } = decodeForEditing(original);
  const editor = textEditor(format, text);
  const draft = () => (editor.isEdited() ? { ...editor.value(), type: original.type } : original);
  revise(secret, original, { title: `Edit ${secret.path}`, editor, draft });
}

/** Edits one field without showing the others. Without a name, adds fields. */
export function editField(secret, original, name) {
  const isEdited = ([candidate]) => candidate === name;
  const editor = fieldsEditor([decode(original).fields.find(isEdited) ?? BLANK_FIELD]);

  // After a conflict, this keeps what someone else has done to the other fields.
  function draft(base) {
    const stored = decode(base ?? original).fields ?? [];
    const index = stored.findIndex(isEdited);
    const fields = stored.toSpliced(index < 0 ? stored.length : index, 1, ...editor.fields());
    return { bytes: encodeFields(fields), type: original.type };
  }
  const title =
    name === undefined ? `Add fields to ${secret.path}` : `Edit a field of ${secret.path}`;
  revise(secret, original, { title, editor, draft });
}

export function uploadVersion(secret, current) {
  const editor = fileEditor();
  revise(secret, current, { title: `Replace ${secret.path}`, editor, draft: editor.value });
}

/** @param draft resolves to the value to store, given the version that it would replace */
function revise(secret, original, { title, editor, draft }) {
  let base = original;
  const conflict = h("div", { class: "stack", role: "alert" });
  const confirm = submitButton("Save");

  async function submit() {
    const version = await secret.write(await draft(base), base).catch(onStatus(412, null));
    if (version) {
      toast(`Saved version ${version}.`);
      navigate();
      return true;
    }
    const text = "Nothing was saved, and your draft is still here.";
    const review = button("Review the changes", reviewConflict);
    fill(conflict, notice("warn", "This secret changed while you were editing", text, review));
    review.focus();
    return false;
  }

  /** Only a user who has seen the other change may overwrite it. */
  async function reviewConflict() {
    const theirs = await secret.read().catch(onStatus(404, null));
    const mine = await draft(theirs);
    base = theirs;
    if (base) {
      const text = "Saving would make these changes to it. Update your draft to keep theirs.";
      fill(
        conflict,
        notice("warn", `The current version is ${base.version}`, text),
        diff(base, mine),
      );
    } else {
      fill(conflict, notice("warn", "The secret was deleted", "Saving would create it again."));
    }
    fill(confirm, "Save anyway").focus();
  }

  dialog({ title, content: [conflict, editor.element], confirm, submit, isDraft: true });
}
