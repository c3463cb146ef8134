// Lists, creates, edits and deletes the named items in one directory of the API.

import { onStatus, url } from "./api.js";
import { confirmDanger, dialog } from "./dialog.js";
import { h } from "./dom.js";
import { navigate } from "./route.js";
import { settingsDialog, settingsTable, showSetting } from "./settings.js";
import { button, pagedTable, pager, toast } from "./widgets.js";

/** Each row takes a request. */
const PAGE_SIZE = 20;

/**
 * A collection is described by these properties, of which the first four are required:
 *
 * - `noun`, `directory`: such as "policy" and "sys/policies/acl/"
 * - `settings`: as in settings.js. One that is `listed` gets a column, and one that is `readOnly`
 *   is left out of the form
 * - `consequence`: what deleting an item does
 * - `isIrreplaceable`: whether deleting an item takes typing its name
 * - `naming`: overrides for the setting that names a new item
 * - `creation`: the `settings` and the `capability` for a new item, if they differ from an edit's
 * - `editSuffix`: what follows an item's path to edit it
 * - `needsSudo`: whether every change does
 * - `link`: returns the location to open after creating the item with a given name
 */
export class Collection {
  #permissions;
  #description;

  constructor({ api, permissions }, description) {
    this.api = api;
    this.#permissions = permissions;
    this.#description = { editSuffix: "", ...description };
  }

  url(name, suffix = "") {
    return `/v1/${this.#description.directory}${url`${name}`}${suffix}`;
  }

  names() {
    return this.api.list(`/v1/${this.#description.directory}`);
  }

  async read(name) {
    return (await this.api.get(this.url(name))).data;
  }

  create(name, values) {
    return this.api.post(this.url(name), values);
  }

  update(name, values) {
    return this.api.post(this.url(name, this.#description.editSuffix), values);
  }

  /**
   * Resolves to a table of the items, or to `empty`.
   *
   * @param actions returns the buttons for an item's name and values
   */
  async table(actions, empty) {
    const nextNames = pager(await this.names(), PAGE_SIZE);
    const withValues = async (name) => ({ name, values: await this.#find(name) });
    async function fetchPage(cursor) {
      const { items, next } = nextNames(cursor);
      return { items: await Promise.all(items.map(withValues)), next };
    }
    const column = (setting) => [
      setting.label,
      ({ values }) => values && showSetting(setting, values),
    ];
    const columns = {
      Name: ({ name, values }) =>
        values ? button(name, () => this.#show(name, values), { class: "link" }) : name,
      ...Object.fromEntries(this.#description.settings.filter((it) => it.listed).map(column)),
      Actions: ({ name, values }) => actions(name, values),
    };
    return pagedTable(columns, fetchPage, empty);
  }

  /** The name is not known yet, so the button is offered if a wildcard grants the directory. */
  createButton(attributes) {
    const { noun, creation } = this.#description;
    return this.#permissions.offer(
      this.#requirement("*", creation?.capability ?? "update"),
      button(`New ${noun}`, () => this.#openCreation(), attributes),
    );
  }

  editButton(name) {
    const edit = this.actionButton(
      "Edit",
      name,
      () => this.#openEditor(name),
      this.#description.editSuffix,
    );
    return this.#permissions.offer(this.#requirement(name, "read"), h("span", {}, edit));
  }

  deleteButton(name) {
    return this.actionButton("Delete", name, () => this.#confirmDeletion(name), "", "delete");
  }

  /** A button that needs a capability on the item's path, followed by a suffix. */
  actionButton(label, name, action, suffix, capability = "update") {
    return this.#permissions.offer(
      this.#requirement(name + suffix, capability),
      button(label, action, { "aria-label": `${label}: ${name}` }),
    );
  }

  #requirement(path, capability) {
    const { directory, needsSudo } = this.#description;
    return { [directory + path]: needsSudo ? [capability, "sudo"] : [capability] };
  }

  /** Resolves to null if the item is missing, which for a mount is a 400, or may not be read. */
  #find(name) {
    return this.read(name).catch(onStatus([400, 403, 404], null));
  }

  #show(name, values) {
    const content = h("div", { class: "card" }, settingsTable(this.#description.settings, values));
    dialog({ title: name, content });
  }

  #openCreation() {
    const { noun, naming, settings, creation, link } = this.#description;
    // A creation in several steps can fail halfway, and its retry must not count as a conflict.
    let availableName;
    const save = async ({ name, ...values }) => {
      if (name !== availableName && (await this.#find(name))) {
        throw new Error(`The ${noun} ${name} already exists. Choose another name, or edit it.`);
      }
      availableName = name;
      await this.create(name, values);
      toast(`Created the ${noun} ${name}.`);
      navigate(link?.(name));
    };
    settingsDialog({
      title: `New ${noun}`,
      settings: [
        { name: "name", label: "Name", required: true, ...naming },
        ...(creation?.settings ?? settings),
      ],
      action: "Create",
      save,
    });
  }

  async #openEditor(name) {
    const { noun, settings } = this.#description;
    const save = async (values) => {
      await this.update(name, values);
      toast(`Saved the ${noun} ${name}.`);
      navigate();
    };
    settingsDialog({
      title: `Edit the ${noun} ${name}`,
      settings: settings.filter((it) => !it.readOnly),
      current: await this.read(name),
      save,
    });
  }

  #confirmDeletion(name) {
    const { noun, consequence, isIrreplaceable } = this.#description;
    const submit = async () => {
      await this.api.send("DELETE", this.url(name));
      toast(`Deleted the ${noun} ${name}.`);
      navigate();
    };
    confirmDanger({
      title: `Delete the ${noun} ${name}?`,
      text: `${consequence} This cannot be undone.`,
      action: "Delete",
      name: isIrreplaceable && name,
      submit,
    });
  }
}
