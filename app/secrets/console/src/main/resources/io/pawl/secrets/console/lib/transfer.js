// Moves content into and out of the page, through files and the clipboard.

import { dialog } from "./dialog.js";
import { h } from "./dom.js";
import { button, table, toast } from "./widgets.js";

const MAX_VALUE_BYTES = 1 << 20;

export async function copy(text) {
  if (!navigator.clipboard) {
    throw new Error("The browser allows copying only over HTTPS. Reveal the value and select it.");
  }
  await navigator.clipboard.writeText(text);
  toast("Copied to the clipboard.");
}

/** The value's own media type is not used, so that the browser never renders the content. */
export function download(name, content) {
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  h("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}

export async function readFile(file) {
  if (file.size > MAX_VALUE_BYTES) {
    throw new Error(`${file.name} exceeds the limit of 1 MiB for a secret. Choose a smaller file.`);
  }
  return new Uint8Array(await file.arrayBuffer());
}

/** Hands over new credentials, which map labels to values. */
export function showCredentials(title, note, credentials) {
  const columns = {
    Credential: ([label]) => label,
    Value: ([, value]) => h("pre", {}, value),
    Actions: ([label, value]) =>
      button("Copy", () => copy(value), { "aria-label": `Copy ${label}` }),
  };
  const list = h("div", { class: "card" }, table(columns, Object.entries(credentials)));
  dialog({ title, content: [h("p", {}, note), list] });
}
