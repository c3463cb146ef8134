// Converts between the bytes of a value and the forms in which people read and edit it.

import { formatJson, parseJson } from "../lib/json.js";

export const JSON_TYPE = "application/json";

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
  const fields = toFields(text);
  return { format: fields || type === JSON_TYPE ? "JSON" : "Text", text, fields };
}

/** Like {@link decode}, but indents an object, and protects carriage returns from a text area. */
export function decodeForEditing(value) {
  const { format, text, fields } = decode(value);
  if (fields) {
    return { format, text: formatJson(Object.fromEntries(fields)) };
  }
  return text.includes("\r") ? { format: "Base64", text: toBase64(value.bytes) } : { format, text };
}

/** The inverse of {@link decode}. Throws if the user's input is not valid in its format. */
export function encode(format, text) {
  if (format === "Base64") {
    return fromBase64(text);
  }
  return new TextEncoder().encode(format === "JSON" ? JSON.stringify(parseJson(text)) : text);
}

export function encodeFields(fields) {
  const names = fields.map(([name]) => name);
  const duplicate = names.find((name, i) => names.indexOf(name) < i);
  if (duplicate !== undefined) {
    throw new Error(`There is already a field named ${duplicate}. Rename or remove one of them.`);
  }
  return new TextEncoder().encode(JSON.stringify(Object.fromEntries(fields)));
}

export function fieldText(value) {
  return typeof value === "string" ? value : formatJson(value);
}

/** The lines by which two values are compared. */
export function lines(value) {
  const { text, fields } = decode(value);
  const line = ([name, content]) => `${name}: ${fieldText(content)}`;
  return (fields?.map(line).join("\n") ?? text).split("\n");
}

function toText(bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** The same rule as for Vault's clients: the content decides, and not the media type. */
function toFields(text) {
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
