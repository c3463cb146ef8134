// Creates and edits secrets. Every write is conditional, so none overwrites a change unseen.

import { onStatus } from "../lib/api.js";
import { fill, h } from "../lib/dom.js";
import { href, navigate } from "../lib/route.js";
import { button, dialog, field, input, notice, submitButton, toast } from "../lib/widgets.js";
import { decodeForEditing, encode } from "./content.js";
import { diff } from "./diff.js";
import { locate } from "./store.js";

const MEDIA_TYPES = {
  Fields: "application/json",
  Text: "text/plain",
  Base64: "application/octet-stream",
};

export function createSecret(api, directory) {
  const editors = {
    Fields: fieldsEditor([["", ""]]),
    Text: textEditor("Text", ""),
    Base64: textEditor("Base64", ""),
  };
  const slot = h("div", {}, editors.Fields.element);
  const onchange = ({ target }) => fill(slot, editors[target.value].element);
  const formats = Object.keys(editors).map((format) => h("option", {}, format));

  async function submit({ path, format }) {
    const value = { bytes: editors[format].bytes(), type: MEDIA_TYPES[format] };
    const secret = await locate(api, path);
    if (!(await secret.write(value, null).catch(onStatus(412, null)))) {
      throw new Error(
        `${path} already exists. Choose another path, or open the secret to edit it.`,
      );
    }
    toast(`Created ${path}.`);
    navigate(href("secrets", { path }));
  }

  const path = input({ name: "path", value: directory, required: true, class: "mono" });
  const format = h("select", { name: "format", onchange }, formats);
  dialog({
    title: "New secret",
    content: [h("div", { class: "field-row" }, field("Path", path), field("Format", format)), slot],
    confirm: submitButton("Create"),
    submit,
  });
}

export async function editSecret(secret) {
  let base = await secret.read();
  const { type } = base;
  const { format, text, fields } = decodeForEditing(base);
  const editor = fields ? fieldsEditor(fields) : textEditor(format, text);
  const draft = () => ({ bytes: editor.bytes(), type });
  const conflict = h("div", { class: "stack", role: "alert" });
  const confirm = submitButton("Save");

  async function submit() {
    const version = await secret.write(draft(), base).catch(onStatus(412, null));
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
    const mine = draft();
    base = await secret.read().catch(onStatus(404, null));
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

  dialog({ title: `Edit ${secret.path}`, content: [conflict, editor.element], confirm, submit });
}

function textEditor(format, text) {
  const control = input({ value: text, rows: 8, class: "mono" }, "textarea");
  return {
    element: field(format === "Base64" ? "Value in Base64" : "Value", control),
    bytes: () => encode({ format, text: control.value }),
  };
}

function fieldsEditor(fields) {
  function row([name, value]) {
    const element = h(
      "div",
      { class: "field-row" },
      input({
        value: name,
        "aria-label": "Field name",
        class: "mono",
        placeholder: "name",
        required: true,
      }),
      input(
        { value, "aria-label": "Field value", class: "mono", placeholder: "value", rows: 1 },
        "textarea",
      ),
      button("Remove", () => {
        element.remove();
        add.focus();
      }),
    );
    return element;
  }
  const rows = h("div", { class: "stack" }, fields.map(row));
  const add = button("Add field", () => rows.appendChild(row(["", ""])).firstChild.focus());
  const pairOf = ({ children: [name, value] }) => [name.value, value.value];
  return {
    element: h("fieldset", {}, h("legend", {}, "Fields"), rows, add),
    bytes: () => encode({ format: "Fields", fields: Array.from(rows.children, pairOf) }),
  };
}
