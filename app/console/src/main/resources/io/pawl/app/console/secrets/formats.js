// The controls in which a value is entered. Each editor is `{element, value}`, where `value`
// resolves to `{bytes, type}`, or throws if the input is not valid in its format.

import { dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { formatJson, parseJson } from "../lib/json.js";
import { readFile } from "../lib/transfer.js";
import { button, field, input, select, submitButton } from "../lib/widgets.js";
import { decode, encode, encodeFields, JSON_TYPE } from "./content.js";
import { parseDotenv } from "./dotenv.js";

const LABELS = { JSON: "Value in JSON", Text: "Value", Base64: "Value in Base64" };
const TYPES = { JSON: JSON_TYPE, Text: "text/plain", Base64: "application/octet-stream" };

/** Shows a final line break, which is invisible in a text area and would break a password. */
function lineBreakNote(control, isVerbatim) {
  const text = "The value ends with a line break, which is stored too.";
  const note = h("p", { class: "muted", role: "status" }, text);
  const update = () => (note.hidden = !(isVerbatim() && control.value.endsWith("\n")));
  control.addEventListener("input", update);
  update();
  return note;
}

/** A value of one line behaves like any other input. Shift+Enter starts a second line. */
function submitOnEnter(event) {
  const { key, shiftKey, isComposing, target } = event;
  if (key === "Enter" && !shiftKey && !isComposing && !target.value.includes("\n")) {
    event.preventDefault();
    target.form.requestSubmit();
  }
}

export function textEditor(format, text = "") {
  const control = input({ value: text, class: "mono tall" }, "textarea");
  const note = lineBreakNote(control, () => format === "Text");
  return {
    element: h("div", { class: "stack" }, field(LABELS[format], control), note),
    isEdited: () => control.value !== text,
    value: () => ({ bytes: encode(format, control.value), type: TYPES[format] }),
  };
}

export function fileEditor() {
  const control = h("input", { type: "file", required: true });
  async function value() {
    const [file] = control.files;
    const bytes = await readFile(file);
    if (file.type === JSON_TYPE) {
      parseJson(decode({ bytes }).text, file.name);
    }
    return { bytes, type: file.type || TYPES.Base64 };
  }
  return {
    element: field("File", control, "It becomes the whole value, byte for byte. Up to 1 MiB."),
    value,
  };
}

/** Edits pairs of a name and a JSON value. `fields` returns them. */
export function fieldsEditor(initial) {
  const rows = new Set();
  const list = h("div", { class: "stack" });

  function add(pair) {
    const row = fieldRow(pair, () => {
      remove(row);
      addButton.focus();
    });
    rows.add(row);
    return list.appendChild(row.element);
  }

  function remove(row) {
    rows.delete(row);
    row.element.remove();
  }

  function merge(pairs) {
    const added = new Map(pairs);
    [...rows].filter((row) => row.isBlank() || added.has(row.name())).forEach(remove);
    [...added].forEach(add);
  }

  const addButton = button("Add field", () => add(["", ""]).querySelector("input").focus());
  const actions = h(
    "div",
    { class: "actions" },
    addButton,
    button("Add file", () => addFile(merge)),
    button("Import .env or JSON", () => importFields(merge)),
  );
  const fields = () => [...rows].map((row) => [row.name(), row.value()]);
  initial.forEach(add);
  return {
    element: h("fieldset", {}, h("legend", {}, "Fields"), list, actions),
    fields,
    value: () => ({ bytes: encodeFields(fields()), type: JSON_TYPE }),
  };
}

function fieldRow([initialName, initialValue], onRemove) {
  // A text area would turn a carriage return into a line feed.
  const isText = typeof initialValue === "string" && !initialValue.includes("\r");
  const name = input({
    value: initialName,
    "aria-label": "Field name",
    class: "mono",
    placeholder: "name",
    required: true,
  });
  const text = input(
    {
      value: isText ? initialValue : formatJson(initialValue),
      "aria-label": "Field value",
      class: "mono",
      placeholder: "value",
      rows: 1,
      onkeydown: submitOnEnter,
    },
    "textarea",
  );
  const type = select(
    { value: isText ? "text" : "json", "aria-label": "Field type" },
    { text: "Text", json: "JSON" },
  );
  return {
    element: h(
      "div",
      {},
      h("div", { class: "field-row" }, name, text, type, button("Remove", onRemove)),
      lineBreakNote(text, () => type.value === "text"),
    ),
    isBlank: () => name.value === "" && text.value === "",
    name: () => name.value,
    value: () =>
      type.value === "json" ? parseJson(text.value, `The field ${name.value}`) : text.value,
  };
}

function addFile(onFields) {
  const control = h("input", { type: "file", name: "file", required: true });
  dialog({
    title: "Add a file as a field",
    content: field("File", control, "A text file is stored as it is, and a binary one in Base64."),
    confirm: submitButton("Add"),
    submit: async ({ file }) =>
      onFields([[file.name, decode({ bytes: await readFile(file) }).text]]),
  });
}

function importFields(onFields) {
  async function submit({ pasted, file }) {
    const text = file.name ? new TextDecoder().decode(await readFile(file)) : pasted;
    const isJson = text.trimStart().startsWith("{");
    onFields(isJson ? Object.entries(parseJson(text, "The text")) : parseDotenv(text));
  }
  const pasted = input(
    { name: "pasted", class: "mono tall", placeholder: "NAME=value" },
    "textarea",
  );
  dialog({
    title: "Import fields",
    content: [
      field("Paste .env or JSON", pasted, "You can review the fields before you save them."),
      field("Or choose a file", h("input", { type: "file", name: "file" })),
    ],
    confirm: submitButton("Import"),
    submit,
    isDraft: true,
  });
}
