// The one editor for a secret's value. It holds a draft, and leaves saving to the form around it.
// While the draft has changes, its element has the class `unsaved`.

import { dialog } from "../lib/dialog.js";
import { fill, h } from "../lib/dom.js";
import { parseJson } from "../lib/json.js";
import { readFile } from "../lib/transfer.js";
import { button, field, input, submitButton } from "../lib/widgets.js";
import { isSameField, toField, toText } from "./content.js";
import { parseDotenv } from "./dotenv.js";
import { Row } from "./row.js";

export class Editor {
  #options;
  #stored;
  #rows;
  #list = h("div", {});

  /** @param onChange called after every change to the draft */
  constructor({ isSingle, fields }, { readonly = false, onChange } = {}) {
    const report = () => {
      this.element.classList.toggle("unsaved", this.summary() !== "");
      onChange?.();
    };
    this.#options = { isSingle, readonly, onChange: report };
    const actions = h(
      "div",
      { class: "actions" },
      button("Add field", () => this.#add().focus()),
      button("Import .env or JSON", () => importFields((imported) => this.#import(imported))),
    );
    this.element = h("div", { class: "editor" }, this.#list, !readonly && !isSingle && actions);
    this.#load(fields);
    if (fields.length === 0 && !readonly) {
      this.#add();
    }
  }

  get draft() {
    const fields = this.#rows.flatMap((row) => row.field ?? []);
    return { isSingle: this.#options.isSingle, fields };
  }

  /** What saving would do, such as "2 changed, 1 added". Empty if nothing. */
  summary() {
    const changes = this.#rows.flatMap((row) => row.change ?? []);
    return Object.entries(Object.groupBy(changes, String))
      .map(([change, { length }]) => `${length} ${change}`)
      .join(", ");
  }

  /**
   * Applies the draft's changes to the fields of a newer version. Returns the names of those that
   * the version has changed, and of those among them that the draft would overwrite.
   */
  rebase(fields) {
    const mine = differences(this.#stored, this.draft.fields);
    const theirs = differences(this.#stored, fields);
    this.#load(fields);
    mine.forEach((replacement, name) => this.#row(name).set(replacement));
    const changed = [...theirs.keys()];
    const isOverwritten = (name) =>
      mine.has(name) && !isSameField(mine.get(name), theirs.get(name));
    return { changed, overwritten: changed.filter(isOverwritten) };
  }

  #load(fields) {
    this.#stored = fields;
    this.#rows = [];
    fill(this.#list);
    fields.forEach((stored) => this.#add(stored));
  }

  #add(stored) {
    const row = new Row(stored, this.#options);
    this.#rows.push(row);
    this.#list.append(row.element);
    return row;
  }

  #import(fields) {
    fields.forEach((imported) => this.#row(imported.name).set(imported));
  }

  /** The row with this name, or else a blank one. */
  #row(name) {
    return (
      this.#rows.findLast((row) => row.name === name || this.#options.isSingle) ??
      this.#rows.find((row) => !row.stored && !row.field) ??
      this.#add()
    );
  }
}

/** Maps the name of each field that differs to its later state, which is undefined if it is gone. */
function differences(...versions) {
  const [before, after] = versions.map((fields) => new Map(fields.map((it) => [it.name, it])));
  const differs = (name) => !isSameField(before.get(name), after.get(name));
  const names = [...before.keys(), ...after.keys()].filter(differs);
  return new Map(names.map((name) => [name, after.get(name)]));
}

function importFields(onFields) {
  async function submit({ pasted, file }) {
    if (file.name && pasted.trim()) {
      throw new Error("Clear the pasted text to import the file, and import the text afterward.");
    }
    const text = file.name ? await readText(file) : pasted;
    const isJson = text.trimStart().startsWith("{");
    const pairs = isJson ? Object.entries(parseJson(text, "The text")) : parseDotenv(text);
    onFields(pairs.map(toField));
  }
  const pasted = input(
    { name: "pasted", class: "mono tall", placeholder: "NAME=value" },
    "textarea",
  );
  const hint = "Fields are merged by name, and the others are kept. Nothing is saved yet.";
  dialog({
    title: "Import fields",
    content: [
      field("Paste .env or JSON", pasted, hint),
      field("Or choose a file", h("input", { type: "file", name: "file" })),
    ],
    confirm: submitButton("Import"),
    submit,
    isDraft: true,
  });
}

async function readText(file) {
  const text = toText(await readFile(file));
  if (text === null) {
    throw new Error(`${file.name} is not valid UTF-8. Convert it, and import it again.`);
  }
  return text.replace(/^\uFEFF/, "");
}
