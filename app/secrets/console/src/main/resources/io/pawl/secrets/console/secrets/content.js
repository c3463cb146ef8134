// Converts between the bytes of a value and the forms in which people read and edit it.

import { formatJson, parseJson } from "../lib/json.js";

const TYPES = { JSON: "application/json", Text: "text/plain", Base64: "application/octet-stream" };

/** Control characters other than tabs and line breaks. */
const UNPRINTABLE = /[^\P{Cc}\t\n\r]/u;

/**
 * Chooses how to show a value: `{format, text}`, where the format is "JSON", "Text" or "Base64".
 * A JSON object also has `fields`, as pairs of a name and a value.
 */
export function decode({ bytes, type }) {
  const text = toText(bytes);
  if (text === null || UNPRINTABLE.test(text)) {
    return { format: "Base64", text: toBase64(bytes) };
  }
  const fields = toPairs(text);
  return { format: fields || type === TYPES.JSON ? "JSON" : "Text", text, fields };
}

/**
 * Splits a value into the fields that the editor shows, each as `{name, format, text}`. Anything but
 * a JSON object is a single field, with the name under which Vault's clients see it.
 */
export function split(value) {
  const { format, text, fields } = decode(value);
  const name = format === "Base64" ? "base64" : "value";
  return { isSingle: !fields, fields: fields?.map(toField) ?? [{ name, format, text }] };
}

export function toField([name, value]) {
  return { name, format: typeof value === "string" ? "Text" : "JSON", text: fieldText(value) };
}

export function isSameField(a, b) {
  return a?.name === b?.name && a?.format === b?.format && a?.text === b?.text;
}

/** The inverse of {@link split}. Throws if the user's input is not valid in its format. */
export function join({ isSingle, fields }) {
  const whole = isSingle ? fields[0] : { format: "JSON", text: objectText(fields) };
  if (whole.format === "JSON") {
    parseJson(whole.text);
  }
  return { bytes: toBytes(whole), type: TYPES[whole.format] };
}

export function toBytes({ format, text }) {
  return format === "Base64" ? fromBase64(text) : new TextEncoder().encode(text);
}

function objectText(fields) {
  const values = new Map();
  for (const { name, format, text } of fields) {
    if (values.has(name)) {
      throw new Error(`There is already a field named ${name}. Rename or remove one of them.`);
    }
    values.set(name, format === "JSON" ? parseJson(text, `The field ${name}`) : text);
  }
  return JSON.stringify(Object.fromEntries(values));
}

function fieldText(value) {
  return typeof value === "string" ? value : formatJson(value);
}

/** The lines by which two values are compared. */
export function lines(value) {
  const { text, fields } = decode(value);
  const line = ([name, content]) => `${name}: ${fieldText(content)}`;
  return (fields?.map(line).join("\n") ?? text).split("\n");
}

/** Returns null unless the bytes are valid UTF-8. */
export function toText(bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** The same rule as for Vault's clients: the content decides, and not the media type. */
function toPairs(text) {
  try {
    return text.startsWith("{") ? Object.entries(parseJson(text)) : null;
  } catch {
    return null;
  }
}

function toBase64(bytes) {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

function fromBase64(text) {
  try {
    return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  } catch {
    throw new Error("The value is not valid Base64. Check it for missing or stray characters.");
  }
}
