// The form behind every administration task, which the views describe as data.
//
// A setting is `{name, label, kind, hint, placeholder, initial, required, advanced}`. Its name is
// that of the API's field. Its kind converts between the API's value and the text of a control.

import { dialog } from "./dialog.js";
import { h } from "./dom.js";
import { duration, exactDuration } from "./format.js";
import { formatJson, parseJson } from "./json.js";
import { badges, field, input, select, submitButton, table } from "./widgets.js";

const TEXT = { control: input, format: String, parse: (text) => text.trim(), show: String };

export const PASSWORD = {
  control: (attributes) => input({ ...attributes, type: "password", autocomplete: "new-password" }),
};

export const NUMBER = {
  control: (attributes) => input({ ...attributes, type: "number", min: 0 }),
  parse: Number,
};

/** The API returns seconds, and accepts text. */
export const DURATION = {
  control: (attributes) => input({ ...attributes, placeholder: "Such as 30m, 8h or 90d" }),
  format: exactDuration,
  parse: (text) => text.trim() || "0",
  show: (seconds) => h("span", { title: exactDuration(seconds) }, duration(seconds)),
};

export const LIST = {
  control: (attributes) => input({ ...attributes, placeholder: "Separated by commas" }),
  format: (items) => items.join(", "),
  parse: (text) => split(text, ","),
  show: badges,
};

export const CODE = {
  control: (attributes) => input({ ...attributes, class: "mono" }, "textarea"),
  parse: (text) => text,
};

export const LINES = {
  ...CODE,
  format: (items) => items.join("\n"),
  parse: (text) => split(text, "\n"),
  show: badges,
};

export const PEM_BLOCKS = { ...LINES, parse: (text) => split(text, /(?=-----BEGIN )/) };

export const OBJECT = {
  ...CODE,
  format: formatJson,
  parse: (text, label) => parseJson(text.trim() || "{}", label),
  show: (object) => badges(Object.entries(object).map((pair) => pair.join(": "))),
};

export const FLAG = {
  control: ({ name, value }) => h("input", { type: "checkbox", name, checked: value !== "" }),
  parse: (text) => text !== "",
  show: () => "Yes",
};

/** @param options maps each value to its label */
export function choice(options) {
  return { control: (attributes) => select(attributes, options), show: (value) => options[value] };
}

/**
 * Opens a form. The member validates what it submits, and a refusal is shown above the draft.
 *
 * @param current the values to edit. Without them, each setting starts with its `initial`
 * @param save is given the value of every setting, by name
 */
export function settingsDialog({ title, settings, current, action = "Save", save }) {
  const editors = settings.map((it) => editor(it, current ? current[it.name] : it.initial));
  const basic = editors.filter((it) => !it.advanced).map((it) => it.element);
  const advanced = editors.filter((it) => it.advanced).map((it) => it.element);
  const more = h(
    "details",
    {},
    h("summary", {}, "More settings"),
    h("div", { class: "stack" }, advanced),
  );
  dialog({
    title,
    content: [basic, advanced.length > 0 && more],
    confirm: submitButton(action),
    submit: (texts) =>
      save(Object.fromEntries(editors.map(({ name, read }) => [name, read(texts[name])]))),
    isDraft: true,
  });
}

function editor({ name, label, kind, hint, placeholder, required, advanced }, value) {
  const { control, format, parse } = { ...TEXT, ...kind };
  const original = isSet(value) ? format(value) : "";
  return {
    name,
    advanced,
    element: field(label, control({ name, value: original, placeholder, required }), hint),
    // An untouched value is not parsed again, which would split an item that contains a comma.
    read: (text = "") => (isSet(value) && text === original ? value : parse(text, label)),
  };
}

/** Renders one of the values, or returns null if it is unset. */
export function showSetting({ name, kind }, values) {
  return isSet(values[name]) ? { ...TEXT, ...kind }.show(values[name]) : null;
}

export function settingsTable(settings, values) {
  const columns = { Setting: ({ label }) => label, Value: (it) => showSetting(it, values) };
  return table(
    columns,
    settings.filter(({ name, advanced }) => !advanced || isSet(values[name])),
  );
}

function isSet(value) {
  return value instanceof Object ? Object.keys(value).length > 0 : Boolean(value);
}

function split(text, separator) {
  return text
    .split(separator)
    .map((item) => item.trim())
    .filter(Boolean);
}
