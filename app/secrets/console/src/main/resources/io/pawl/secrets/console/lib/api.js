// The only module that uses the network.

import { showWarning } from "./warnings.js";

const PROBLEM_TYPE = "application/problem+json";

/** Longer than the ten seconds for which a member retries a request itself. */
const TIMEOUT_MS = 15_000;

/** The browser resolves `.` and `..` in a path, even if they are percent-encoded. */
const DOT_SEGMENT = /^[^?]*\/\.\.?([/?]|$)/;

/** A problem document of the API. The status is 0 if the member did not respond. */
export class ApiError extends Error {
  constructor({ status, title, detail, remedy }) {
    super(detail);
    Object.assign(this, { status, title: title.replace(/\.$/, ""), remedy });
  }
}

/** A template tag that percent-encodes every substitution, including its slashes. */
export function url(literals, ...values) {
  return String.raw(literals, ...values.map(encodeURIComponent));
}

/** Returns a rejection handler that turns an error with this status, or one of these, into a result. */
export function onStatus(status, result) {
  return (error) => {
    if (![status].flat().includes(error.status)) {
      throw error;
    }
    return result;
  };
}

/** A client for the member that served the page. Fires `rejected` once its credential is invalid. */
export class Api extends EventTarget {
  #credential;
  #open = new AbortController();

  /** @param share the page's share of a token. Without it, the member authenticates the connection */
  constructor(share) {
    super();
    this.#credential = share ? { "Pawl-Session": share } : {};
  }

  /** Fails every request that is under way or follows. */
  close() {
    this.#open.abort();
  }

  /** Resolves to a successful response, or rejects with an {@link ApiError}. */
  async send(method, target, { headers, body, timeout = TIMEOUT_MS } = {}) {
    if (DOT_SEGMENT.test(target)) {
      throw new ApiError({
        title: "The console cannot open this name",
        detail: "A browser cannot put the name `.` or `..` into a URL.",
        remedy: "Use the `pawl` command. For a directory, you can also search it.",
      });
    }
    const response = await fetch(target, {
      method,
      body,
      // The Accept header makes the Vault-style endpoints report errors as the native ones do.
      headers: { Accept: PROBLEM_TYPE, ...this.#credential, ...headers },
      redirect: "error",
      // Under the page's policy of no-referrer, some browsers would send `Origin: null`.
      referrerPolicy: "same-origin",
      signal: AbortSignal.any([this.#open.signal, AbortSignal.timeout(timeout)]),
    }).catch(() => Promise.reject(unreachable(method)));
    if (response.ok) {
      return response;
    }
    if (response.status === 401) {
      this.dispatchEvent(new Event("rejected"));
    }
    // A proxy's errors and an empty Vault-style listing are not problem documents.
    const isProblem = response.headers.get("Content-Type") === PROBLEM_TYPE;
    throw isProblem ? new ApiError(await response.json()) : unexpected(response.status);
  }

  /** Resolves to the response's document, or to null if it has none, and shows its warnings. */
  async call(method, target, options) {
    const response = await this.send(method, target, options);
    const body = response.status === 204 ? null : await response.json();
    body?.warnings?.forEach(showWarning);
    return body;
  }

  get(target, options) {
    return this.call("GET", target, options);
  }

  post(target, fields = {}, options = {}) {
    return this.call("POST", target, { body: JSON.stringify(fields), ...options });
  }

  /** Lists a directory of the Vault-style API, which reports an empty one as missing. */
  list(directory) {
    return this.get(`${directory}?list=true`).then(({ data }) => data.keys, onStatus(404, []));
  }
}

function unexpected(status) {
  return new ApiError({
    status,
    title: "Unexpected response",
    detail: `${location.host} responded with status ${status}.`,
    remedy: "If it is a proxy, check that it can reach a member.",
  });
}

function unreachable(method) {
  return new ApiError({
    status: 0,
    title: "This member is not responding",
    detail: `${location.host} did not respond.`,
    remedy:
      method === "GET"
        ? "Check that it is running, or open the console on another member."
        : "The change may still have been applied. Check before you retry.",
  });
}

/**
 * Runs a task after every interval, until the signal aborts or the task resolves to false.
 * Runs never overlap, and none starts while the tab is hidden.
 */
export async function poll(task, intervalMs, signal) {
  do {
    await new Promise((resolve) => setTimeout(resolve, intervalMs));
    while (document.hidden) {
      await new Promise((resolve) =>
        document.addEventListener("visibilitychange", resolve, { once: true }),
      );
    }
  } while (!signal.aborted && (await task()) !== false);
}
