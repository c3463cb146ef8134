// The keys of a transit mount.

import { Collection } from "../lib/collection.js";
import { dialog } from "../lib/dialog.js";
import { h } from "../lib/dom.js";
import { navigate } from "../lib/route.js";
import { DURATION, FLAG, NUMBER } from "../lib/settings.js";
import { card, placeholder, submitButton, toast } from "../lib/widgets.js";

const ROTATION = {
  name: "auto_rotate_period",
  label: "Rotation period",
  kind: DURATION,
  listed: true,
  hint: "Leave it empty to rotate only by hand.",
};

const KEYS = {
  noun: "key",
  creation: { settings: [ROTATION] },
  settings: [
    { name: "latest_version", label: "Latest version", listed: true, readOnly: true },
    ROTATION,
    {
      name: "min_decryption_version",
      label: "Minimum version to decrypt",
      kind: NUMBER,
      listed: true,
    },
    { name: "min_encryption_version", label: "Minimum version to encrypt", kind: NUMBER },
    { name: "deletion_allowed", label: "Allow deletion", kind: FLAG },
  ],
  editSuffix: "/config",
  consequence: "Its ciphertexts can no longer be decrypted.",
  isIrreplaceable: true,
};

export async function transitCard(session, mount) {
  const directory = `${mount}keys/`;
  const keys = new Collection(session, { ...KEYS, directory });
  const actions = (name, values) => [
    keys.actionButton("Rotate", name, () => confirmRotation(keys, name), "/rotate"),
    keys.editButton(name),
    values?.deletion_allowed && keys.deleteButton(name),
  ];
  const text = "Applications encrypt and decrypt through the API, with keys that never leave Pawl.";
  const list = (await session.permissions.allow({ [directory]: ["list"] }))
    ? await keys.table(actions, placeholder("key", "No keys yet", text))
    : placeholder("key", "Your policies do not let you list these keys", text);
  return card("Transit keys", keys.createButton(), list);
}

function confirmRotation(keys, name) {
  async function submit() {
    const { data } = await keys.api.post(keys.url(name, "/rotate"));
    toast(`Rotated ${name} to version ${data.latest_version}.`);
    navigate();
  }
  dialog({
    title: `Rotate the key ${name}?`,
    content: h("p", {}, "A new version encrypts from now on. Existing ciphertexts still decrypt."),
    confirm: submitButton("Rotate"),
    submit,
  });
}
