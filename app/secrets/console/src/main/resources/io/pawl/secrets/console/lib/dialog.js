// Modal dialogs. One that holds a draft never loses it without the user's consent.

import { fill, h } from "./dom.js";
import { placeWarnings } from "./warnings.js";
import { button, field, form, input, submitButton } from "./widgets.js";

/** Maps each open dialog to a function that tells whether it has unsaved changes. */
const openDialogs = new Map();

/**
 * Opens a dialog, which the browser gives the focus.
 *
 * @param confirm the submit button, if there is one
 * @param submit called as for {@link form}. The dialog stays open if it fails or resolves to false
 * @param isDraft whether what the user enters is worth protecting
 */
export function dialog({ title, content, confirm, submit, isDraft = false }) {
  const onkeydown = (event) => event.key === "Escape" && dismiss(event);
  const onclose = () => close(element);
  // Browsers do not let a page prevent a repeated `cancel` event, so the key is handled too.
  const element = h("dialog", { "aria-label": title, onkeydown, oncancel: dismiss, onclose });
  const cancel = button(confirm ? "Cancel" : "Close", onclose);
  const footer = h("footer", { class: "actions" }, cancel, confirm);
  const body = form({ class: "stack" }, submitAndClose, content, footer);
  const initial = entries(body);
  const isEdited = () => isDraft && entries(body) !== initial;

  async function submitAndClose(fields) {
    if ((await submit(fields)) !== false) {
      close(element);
    }
  }

  function dismiss(event) {
    event.preventDefault();
    confirmDiscard(isEdited(), onclose);
  }

  openDialogs.set(element, () => isEdited() && !body.ariaBusy);
  document.body.append(fill(element, h("h2", {}, title), body));
  element.showModal();
  placeWarnings();
}

function entries({ elements }) {
  return JSON.stringify(Array.from(elements, ({ value, checked }) => [value, checked]));
}

function close(element) {
  openDialogs.delete(element);
  element.close();
  element.remove();
  placeWarnings();
}

export function closeDialogs({ keepDrafts }) {
  for (const [element, hasUnsavedChanges] of openDialogs) {
    if (!keepDrafts || !hasUnsavedChanges()) {
      close(element);
    }
  }
}

export function hasDraft() {
  return [...openDialogs.values()].some((hasUnsavedChanges) => hasUnsavedChanges());
}

/** Runs an action at once or, if it would lose a draft, when the user agrees. */
export function confirmDiscard(isEdited, submit) {
  const text = "They have not been saved.";
  return isEdited
    ? confirmDanger({ title: "Discard your changes?", text, action: "Discard", submit })
    : submit();
}

/** @param name if present, the user must type it, because what is lost cannot be recreated */
export function confirmDanger({ title, text, action, name, submit }) {
  function submitIfConfirmed({ typed }) {
    if (name && typed !== name) {
      throw new Error(`That is not the name. Type ${name}, or cancel.`);
    }
    return submit();
  }
  dialog({
    title,
    content: [
      h("p", {}, text),
      name && field(`Type ${name} to confirm`, input({ name: "typed", required: true })),
    ],
    confirm: submitButton(action, "danger"),
    submit: submitIfConfirmed,
  });
}
