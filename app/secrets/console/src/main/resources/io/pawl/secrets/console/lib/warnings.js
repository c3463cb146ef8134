// The one place for the warnings in the API's responses. They stay until the user dismisses them or
// submits another form.

import { fill, h } from "./dom.js";
import { button, notice } from "./widgets.js";

const region = h("div", { class: "stack warnings", role: "alert" });
const messages = new Set();

export function showWarning(message) {
  messages.add(message);
  const title = messages.size === 1 ? "Warning" : "Warnings";
  fill(region, notice("warn", title, [...messages].join("\n"), button("Dismiss", clearWarnings)));
}

export function clearWarnings() {
  messages.clear();
  fill(region);
}

/** Moves the warnings below the topmost heading, because a dialog makes everything else inert. */
export function placeWarnings() {
  [...document.querySelectorAll(".page-header, dialog > h2")].at(-1)?.after(region);
}
