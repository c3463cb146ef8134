// The metadata of a secret in KV version 2.

import { h } from "../lib/dom.js";
import { navigate } from "../lib/route.js";
import { DURATION, FLAG, NUMBER, OBJECT, settingsDialog, settingsTable } from "../lib/settings.js";
import { button, card, time, toast } from "../lib/widgets.js";

const TIMES = [
  { name: "created_time", label: "Created", kind: { show: time } },
  { name: "updated_time", label: "Updated", kind: { show: time } },
];

const SETTINGS = [
  {
    name: "custom_metadata",
    label: "Custom metadata",
    kind: OBJECT,
    placeholder: '{"owner": "billing"}',
    hint: "Anyone who may read the metadata can see it, so do not put secrets in it.",
  },
  { name: "max_versions", label: "Versions to keep", kind: NUMBER, advanced: true },
  // Unlike other durations, the API returns this one as text.
  {
    name: "delete_version_after",
    label: "Delete each version after",
    kind: { ...DURATION, format: String, show: String },
    advanced: true,
  },
  { name: "cas_required", label: "Require conditional writes", kind: FLAG, advanced: true },
];

export function metadataCard(secret, metadata) {
  const current = {
    ...metadata,
    delete_version_after: metadata.delete_version_after.replace(/^0s$/, ""),
  };
  async function save(values) {
    await secret.configure(values);
    toast("Saved the metadata.");
    navigate();
  }
  const edit = () =>
    settingsDialog({ title: `Metadata of ${secret.path}`, settings: SETTINGS, current, save });
  return card(
    "Metadata",
    secret.offer("configure", button("Edit metadata", edit)),
    h("div", { class: "fields" }, settingsTable([...TIMES, ...SETTINGS], current)),
  );
}
