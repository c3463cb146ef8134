// Lists and manages the KV and transit mounts.

import { onStatus } from "../lib/api.js";
import { Collection } from "../lib/collection.js";
import { choice } from "../lib/settings.js";
import { badge, card, placeholder, table } from "../lib/widgets.js";
import { entryLink } from "./directory.js";

const TYPES = { "kv-v2": "KV version 2", "kv-v1": "KV version 1", transit: "Transit" };
const DESCRIPTION = { name: "description", label: "Description" };

const MOUNTS = {
  noun: "mount",
  directory: "sys/mounts/",
  naming: { label: "Path", hint: "Such as `billing` or `teams/web`. It cannot be changed." },
  creation: {
    settings: [
      {
        name: "type",
        label: "Type",
        kind: choice(TYPES),
        hint: "KV stores secrets, and version 2 keeps their history. Transit encrypts data for applications.",
      },
      DESCRIPTION,
    ],
  },
  settings: [DESCRIPTION],
  editSuffix: "/tune",
  consequence: "Every secret or key in it is destroyed.",
  isIrreplaceable: true,
};

/** Resolves to the mounts that the user may use or list, as `{path, type, description}`. */
export async function visibleMounts({ api, permissions }) {
  const mayList = await permissions.allow({ "sys/mounts": ["read"] });
  const all = mayList && (await api.get("/v1/sys/mounts").catch(onStatus(403, null)));
  const mounts = all ? all.data : (await api.get("/v1/sys/internal/ui/mounts")).data.secret;
  return Object.entries(mounts)
    .map(([path, { type, options, description }]) => ({
      path,
      type: options?.version ? `${type}-v${options.version}` : type,
      description,
    }))
    .filter(({ type }) => type in TYPES);
}

export function mountsCard(session, visible) {
  const mounts = new Collection(session, MOUNTS);
  const actions = (name) => [mounts.editButton(name), mounts.deleteButton(name)];
  const columns = {
    Mount: ({ path }) => entryLink("", path),
    Type: ({ type }) => badge(TYPES[type]),
    Description: ({ description }) => description || null,
    Actions: ({ path }) => actions(path.slice(0, -1)),
  };
  const text = "There is none that your policies grant access to. An operator can change that.";
  const list =
    visible.length > 0 ? table(columns, visible) : placeholder("directory", "No mounts", text);
  return card("Mounts", mounts.createButton(), list);
}
