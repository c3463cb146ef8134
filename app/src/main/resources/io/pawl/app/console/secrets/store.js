// Reads and writes the secrets of KV mounts. Only `read` transfers a value, and each call is audited.

import { ApiError, onStatus, url } from "../lib/api.js";

const PAGE_SIZE = 100;

/** Resolves a path such as `secret/app/db` to an {@link Entry} of the mount that covers it. */
export async function locate(api, path) {
  const { data } = await api.get(url`/v1/sys/internal/ui/mounts/${path}`).catch((error) => {
    // The API denies a path without a mount too, and the pawl command leaves the mount out.
    if (error.status === 403) {
      error.remedy = "Check that the path starts with its mount, as in `secret/app/db`.";
    }
    throw error;
  });
  if (data.type !== "kv") {
    throw new ApiError({
      title: "Not a KV mount",
      detail: `${data.path} is a mount of type ${data.type}.`,
      remedy: "Choose a path in a KV mount.",
    });
  }
  return new Entry(api, data.path, data.options.version === "2", path.slice(data.path.length));
}

/** A secret or a directory, which need not exist. */
class Entry {
  #api;
  #url;

  constructor(api, mount, isVersioned, name) {
    this.#api = api;
    this.#url = url`/v1/values/${name}?mount=${mount}`;
    Object.assign(this, { mount, isVersioned, name, path: mount + name });
  }

  get isDirectory() {
    return this.path.endsWith("/");
  }

  /** Resolves to a pager over the direct children, or to null if there are too many to list. */
  async children() {
    const root = `/v1/${this.mount}${this.isVersioned ? "metadata/" : ""}`;
    const names = await this.#api
      .list(root + url`${this.name.slice(0, -1)}`)
      .catch(onStatus(422, null));
    const sorted = names?.toSorted((a, b) => b.endsWith("/") - a.endsWith("/"));
    return (
      sorted &&
      ((cursor) => {
        const end = Number(cursor) + PAGE_SIZE;
        return { items: sorted.slice(Number(cursor), end), next: end < sorted.length ? end : null };
      })
    );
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

  undelete(base) {
    return this.#api.send("POST", `${this.#url}&undo=true`, { headers: condition(base) });
  }
}

function condition(base) {
  return base && !base.deleted ? { "If-Match": `"${base.etag}"` } : { "If-None-Match": "*" };
}
