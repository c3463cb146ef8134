// Converts between the bytes of a value and the forms in which people read and edit it.

/** Control characters other than tabs and line breaks. */
const UNPRINTABLE = /[^\P{Cc}\t\n\r]/u;

/**
 * Chooses how to show a value: `{format, text}`, where the format is "Fields", "Text" or "Base64".
 * A JSON object of strings also has `fields`, as pairs of a name and a value.
 */
export function decode({ bytes, type }) {
  const text = toText(bytes);
  if (text === null || UNPRINTABLE.test(text)) {
    return { format: "Base64", text: toBase64(bytes) };
  }
  const fields = type === "application/json" ? toFields(text) : null;
  return fields ? { format: "Fields", text, fields } : { format: "Text", text };
}

/** Like {@link decode}, but avoids a format whose controls would alter the line breaks. */
export function decodeForEditing(value) {
  const content = decode(value);
  if (content.text.includes("\r")) {
    return { format: "Base64", text: toBase64(value.bytes) };
  }
  const isAltered = ([name, text]) => /[\r\n]/.test(name) || text.includes("\r");
  return content.fields?.some(isAltered) ? { format: "Text", text: content.text } : content;
}

/** The inverse of {@link decode}. Throws if the user's input is not valid in its format. */
export function encode({ format, text, fields }) {
  if (format === "Base64") {
    return fromBase64(text);
  }
  if (format === "Fields" && new Map(fields).size < fields.length) {
    throw new Error("Two fields have the same name. Rename one of them.");
  }
  return new TextEncoder().encode(fields ? JSON.stringify(Object.fromEntries(fields)) : text);
}

/** The lines by which two values are compared. */
export function lines(value) {
  const { text, fields } = decode(value);
  return (fields?.map((pair) => pair.join(": ")).join("\n") ?? text).split("\n");
}

function toText(bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Other JSON stays text, because parsing it would round large numbers. */
function toFields(text) {
  try {
    const fields = Object.entries(JSON.parse(text));
    const isFlat = text.startsWith("{") && fields.every(([, value]) => typeof value === "string");
    return isFlat && fields.length > 0 ? fields : null;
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
