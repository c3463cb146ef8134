// The Secrets view, which shows whatever is at a path.

import { fill, h } from "../lib/dom.js";
import { href } from "../lib/route.js";
import { button, load, pageHeader } from "../lib/widgets.js";
import { directoryCard, goToPath } from "./directory.js";
import { mountsCard, visibleMounts } from "./mounts.js";
import { secretDetails } from "./secret.js";
import { Entry, findMount } from "./store.js";
import { transitCard } from "./transit.js";

export function secretsView({ api, session, parameters: { path = "", search = "" } }) {
  const nav = h("nav", { class: "breadcrumbs", "aria-label": "Path" }, breadcrumbs([]));

  async function contentAt(target) {
    const mount = await findMount(api, target);
    fill(nav, breadcrumbs([mount.path, ...segments(target.slice(mount.path.length))]));
    if (mount.type === "transit") {
      return transitCard(session, mount.path);
    }
    const entry = await new Entry(session, mount, target).resolve();
    return entry.isDirectory ? directoryCard(entry, search) : secretDetails(entry);
  }

  /** A user with one mount, who cannot manage mounts, has nothing to choose. */
  async function overview() {
    const [mounts, mayManage] = await Promise.all([
      visibleMounts(session),
      session.permissions.allow({ "sys/mounts/*": ["update"] }),
    ]);
    if (mounts.length === 1 && !mayManage) {
      return contentAt(mounts[0].path);
    }
    fill(nav, "Choose a mount");
    return mountsCard(session, mounts);
  }

  return [
    pageHeader(
      segments(path).at(-1) ?? "Secrets",
      nav,
      button("Go to path", () => goToPath(path)),
    ),
    load(() => (path ? contentAt(path) : overview())),
  ];
}

/** Splits `a/b/c` into `a/`, `b/` and `c`. */
function segments(path) {
  return path.match(/[^/]+\/?/g) ?? [];
}

function breadcrumbs(parts) {
  const link = (part, i) =>
    h(
      "a",
      { href: href("secrets", { path: parts.slice(0, i + 1).join("") }) },
      part.replace(/\/$/, ""),
    );
  return [h("a", { href: href("secrets") }, "Secrets"), parts.map(link)];
}
