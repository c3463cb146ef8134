// Reads and writes the secrets of KV mounts. Only `read` transfers a value, and each call is audited.

import { ApiError, onStatus, url } from "../lib/api.js";

export const PAGE_SIZE = 100;

const MAX_SUGGESTIONS = 4;

/** Resolves to the description of the mount that covers a path such as `secret/app/db`. */
export async function findMount(api, path) {
  const { data } = await api.get(url`/v1/sys/internal/ui/mounts/${path}`).catch(async (error) => {
    // The API denies a path without a mount too.
    if (error.status === 403) {
      error.remedy = `Check that the path starts with its mount.${await suggestion(api, path)}`;
    }
    throw error;
  });
  return data;
}

/** Suggests the same path in the KV mounts that the user has access to, if they are few. */
async function suggestion(api, path) {
  const visible = await api.get("/v1/sys/internal/ui/mounts").catch(() => null);
  const paths = Object.entries(visible?.data.secret ?? {})
    .filter(([, { type }]) => type === "kv")
    .map(([mount]) => `\`${mount}${path}\``);
  const isHelpful = paths.length > 0 && paths.length <= MAX_SUGGESTIONS;
  return isHelpful ? ` Did you mean ${paths.join(" or ")}?` : "";
}

/** A secret or a directory, which need not exist. */
export class Entry {
  #session;
  #api;
  #description;
  #url;

  constructor(session, mount, path) {
    if (mount.type !== "kv") {
      throw new ApiError({
        title: "Not a KV mount",
        detail: `${mount.path} is a mount of type ${mount.type}.`,
        remedy: "Choose a path in a KV mount.",
      });
    }
    this.mount = mount.path;
    this.name = path.slice(mount.path.length);
    this.path = this.mount + this.name;
    this.isVersioned = mount.options.version === "2";
    this.#session = session;
    this.#api = session.api;
    this.#description = mount;
    this.#url = url`/v1/values/${this.name}?mount=${this.mount}`;
  }

  /** Resolves to the entry at another path, in any mount. */
  async locate(path) {
    return new Entry(this.#session, await findMount(this.#api, path), path);
  }

  may(action) {
    return this.#session.permissions.allow(this.#requirement(action));
  }

  offer(action, element) {
    return this.#session.permissions.offer(this.#requirement(action), element);
  }

  #requirement(action) {
    const path = (section) => this.#section(section) + this.name;
    return {
      list: { [path("metadata")]: ["list"] },
      createBelow: { [`${path("data")}*`]: ["create"] },
      readBelow: { [`${path("data")}*`]: ["read"] },
      create: { [path("data")]: ["create"] },
      read: { [path("data")]: ["read"] },
      replace: { [path("data")]: ["update"] },
      edit: { [path("data")]: ["read", "update"] },
      delete: { [path("data")]: ["delete"] },
      restore: {
        [path("data")]: ["read", "update"],
        [path("metadata")]: ["read"],
        [path("undelete")]: ["update"],
      },
      destroy: { [path("destroy")]: ["update"] },
      inspect: { [path("metadata")]: ["read"] },
      configure: { [path("metadata")]: ["update"] },
      purge: { [path("metadata")]: ["delete"] },
    }[action];
  }

  #section(section) {
    return this.isVersioned ? `${this.mount}${section}/` : this.mount;
  }

  #vaultUrl(section) {
    return `/v1/${this.#section(section)}${url`${this.name.replace(/\/$/, "")}`}`;
  }

  get isDirectory() {
    return this.path.endsWith("/");
  }

  /** The path on which policies permit reading this secret, or listing this directory. */
  get policyPath() {
    return this.#section(this.isDirectory ? "metadata" : "data") + this.name;
  }

  /**
   * Resolves to the directory that a path without its final slash stands for, or else to this entry.
   * A policy for `app/*` grants nothing on a secret named `app`, so its user can only mean `app/`.
   */
  async resolve() {
    const mayAny = async (entry, ...actions) =>
      (await Promise.all(actions.map((action) => entry.may(action)))).includes(true);
    if (this.isDirectory || (await mayAny(this, "read", "inspect", "create", "replace", "delete"))) {
      return this;
    }
    const directory = new Entry(this.#session, this.#description, `${this.path}/`);
    const hasChildren = async () =>
      (await directory.may("list")) && (await directory.children())?.length !== 0;
    return (await mayAny(directory, "createBelow", "readBelow")) || (await hasChildren())
      ? directory
      : this;
  }

  /** Resolves to each direct child's `{name, isDeleted}`, or to null if there are too many. */
  children() {
    function toEntries({ data }) {
      const deleted = new Set(data.deleted);
      return data.keys
        .toSorted((a, b) => b.endsWith("/") - a.endsWith("/"))
        .map((name) => ({ name, isDeleted: deleted.has(name) }));
    }
    return this.#api
      .get(`${this.#vaultUrl("metadata")}?list=true&deleted=true`)
      .then(toEntries, onStatus(404, []))
      .catch(onStatus(422, null));
  }

  /** Resolves to a page of the secrets at any depth whose relative path contains the text. */
  async search(text, cursor) {
    const { values, next } = await this.#api.get(
      url`/v1/values?mount=${this.mount}&prefix=${this.name}&search=${text}&after=${cursor}&limit=${PAGE_SIZE}`,
    );
    return { items: values, next };
  }

  /** Resolves to the metadata of the retained versions, newest first. */
  async history() {
    const { versions } = await this.#api.get(`${this.#url}&history=true`);
    return versions.toReversed();
  }

  async metadata() {
    return (await this.#api.get(this.#vaultUrl("metadata"))).data;
  }

  configure(metadata) {
    return this.#api.post(this.#vaultUrl("metadata"), metadata);
  }

  /** Resolves to `{bytes, type, version, etag}`. Without a number, reads the current version. */
  async read(version = "") {
    const response = await this.#api.send("GET", `${this.#url}&version=${version}`);
    return {
      bytes: new Uint8Array(await response.arrayBuffer()),
      type: response.headers.get("Content-Type"),
      version: Number(response.headers.get("Pawl-Version")),
      etag: response.headers.get("ETag").replace(/\D/g, ""),
    };
  }

  /** Stores a version and resolves to its number. Fails with 412 unless `base` is still current. */
  async write({ bytes, type }, base) {
    const headers = { "Content-Type": type, ...condition(base) };
    const response = await this.#api.send("PUT", this.#url, { headers, body: bytes });
    return Number(response.headers.get("Pawl-Version"));
  }

  delete(base) {
    return this.#api.send("DELETE", this.#url, { headers: condition(base) });
  }

  destroy({ version }) {
    return this.#api.post(this.#vaultUrl("destroy"), { versions: [version] });
  }

  purge(base) {
    return this.#api.send("DELETE", `${this.#url}&history=true`, { headers: condition(base) });
  }

  undelete(base) {
    return this.#api.send("POST", `${this.#url}&undo=true`, { headers: condition(base) });
  }
}

function condition(base) {
  return base && !base.deleted ? { "If-Match": `"${base.etag}"` } : { "If-None-Match": "*" };
}
