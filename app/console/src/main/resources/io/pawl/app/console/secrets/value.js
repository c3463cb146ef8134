// The current value of a secret, as fields that are revealed, copied and edited one at a time.

import { fill, h } from "../lib/dom.js";
import { copy, download } from "../lib/transfer.js";
import { button, card, table } from "../lib/widgets.js";
import { decode, fieldText } from "./content.js";
import { editField, editSecret, uploadVersion } from "./editor.js";

const MASK = "•".repeat(12);

/** @param current the metadata of the current version, if the user may read it */
export async function valueCard(secret, current, ...moreActions) {
  const read = () => secret.read(current?.version);
  const [mayRead, mayEdit] = await Promise.all([secret.may("read"), secret.may("edit")]);
  const body = h("div", { tabindex: -1 });

  // Even the names of the fields are encrypted, so showing them takes an audited read.
  async function showFields() {
    fill(body, fieldTable(secret, await read(), mayEdit)).focus();
  }

  const note = mayRead
    ? "This reads the secret, which is audited. Each value stays hidden until you reveal it."
    : "Your policies do not let you read the value.";
  fill(
    body,
    h(
      "div",
      { class: "body actions muted" },
      mayRead && button("Show fields", showFields, { class: "primary" }),
      note,
    ),
  );
  const actions = [
    mayRead && button("Copy", async () => copy(decode(await read()).text)),
    mayRead &&
      button("Download", async () => download(secret.name.split("/").at(-1), (await read()).bytes)),
    secret.offer(
      current ? "replace" : "edit",
      button("Upload", async () => uploadVersion(secret, current ?? (await read()))),
    ),
    mayEdit && button("Edit", () => editSecret(secret)),
    moreActions,
  ];
  return card("Value", actions, body);
}

function fieldTable(secret, value, mayEdit) {
  const { format, text, fields } = decode(value);
  // Vault's clients see any other value as one field with this name.
  const pairs = fields ?? [[format === "Base64" ? "base64" : "value", text]];
  const rows = pairs.map(([name, content]) => ({
    name,
    text: fieldText(content),
    display: h("pre", {}, MASK),
  }));
  // An input would drop the line breaks from a name.
  const isEditable = ({ name }) => fields && mayEdit && !/[\r\n]/.test(name);
  const columns = {
    Field: ({ name }) => h("strong", {}, name),
    Value: ({ display }) => display,
    Actions: (row) => [
      revealButton(row),
      fieldButton("Copy", row, () => copy(row.text)),
      fields && fieldButton("Download", row, () => download(row.name, row.text)),
      isEditable(row) && fieldButton("Edit", row, () => editField(secret, value, row.name)),
    ],
  };
  const footer = h(
    "footer",
    {},
    button("Add fields", () => editField(secret, value)),
  );
  return h("div", { class: "fields" }, table(columns, rows), fields && mayEdit && footer);
}

function fieldButton(label, { name }, action) {
  return button(label, action, { "aria-label": `${label} ${name}` });
}

function revealButton(row) {
  let isRevealed = false;
  return fieldButton("Reveal", row, ({ currentTarget }) => {
    isRevealed = !isRevealed;
    const label = isRevealed ? "Hide" : "Reveal";
    fill(row.display, isRevealed ? row.text : MASK);
    fill(currentTarget, label).ariaLabel = `${label} ${row.name}`;
  });
}
