// Starts, resumes and ends the session, which all tabs of an origin share (ADR 0080).
//
// The token is split into two random shares. One goes into a cookie that scripts cannot read, and
// the other into local storage, which other origins cannot read. The token itself is not kept.

import { Api, ApiError } from "../lib/api.js";
import { hex } from "../lib/format.js";
import { Permissions } from "./permissions.js";

const STORAGE_KEY = "pawl-session";
const COOKIE_URL = "/ui/session";

/** A lookup needs a quorum, and the console must not keep an operator waiting when there is none. */
const LOOKUP_TIMEOUT_MS = 4_000;

/** @param ownsToken whether the token was issued for this session, and should end with it */
export async function startWithToken(token, { ownsToken = false } = {}) {
  const bytes = new TextEncoder().encode(token);
  const share = crypto.getRandomValues(new Uint8Array(bytes.length));
  await new Api().send("PUT", COOKIE_URL, { body: hex(bytes.map((byte, i) => byte ^ share[i])) });
  return start({ share: hex(share), ownsToken });
}

/** Relies on a client certificate, or on a node without TLS. */
export function startWithoutToken() {
  return start({});
}

async function start(saved) {
  const session = await open(saved);
  localStorage.setItem(STORAGE_KEY, JSON.stringify(saved));
  return session;
}

/** Resolves to the saved session, or to null if there is none. Rejects if it has ended. */
export async function resume() {
  const saved = JSON.parse(localStorage.getItem(STORAGE_KEY));
  try {
    return saved && (await open(saved));
  } catch {
    forget(saved);
    throw sessionEnded();
  }
}

export function sessionEnded() {
  return new ApiError({
    title: "Your session has ended",
    detail: "Your credential has expired, was revoked or used up, or the browser was closed.",
    remedy: "Sign in again.",
  });
}

/** Ends the session in this browser, even if the member is unreachable. */
export async function signOut({ api, saved }) {
  forget(saved);
  const options = { timeout: LOOKUP_TIMEOUT_MS };
  try {
    if (saved.ownsToken) {
      await api.send("POST", "/v1/auth/token/revoke-self", options).catch(failUnlessInvalid);
    }
  } finally {
    // Without the other share, a cookie that stays behind is useless.
    await api.send("DELETE", COOKIE_URL, options).catch(() => null);
  }
}

function failUnlessInvalid(error) {
  if (error.status !== 401) {
    throw new ApiError({
      title: "You are signed out, but your token may still be valid",
      detail: error.message,
      remedy: "An operator can revoke it before it expires.",
    });
  }
}

/** Discards a saved session, unless another tab has already replaced it. */
export function forget(saved) {
  if (localStorage.getItem(STORAGE_KEY) === JSON.stringify(saved)) {
    localStorage.removeItem(STORAGE_KEY);
  }
}

/** Resolves to `{api, permissions, saved, principal, note, mayPoll}`, or rejects the credential. */
async function open(saved) {
  const api = new Api(saved.share);
  const user = await (saved.share ? describeToken(api) : describeConnection(api));
  // Like polling, querying permissions would use up a token that has a use limit.
  return { api, permissions: new Permissions(api, user.mayPoll), saved, ...user };
}

async function describeToken(api) {
  try {
    const { data } = await api.get("/v1/auth/token/lookup-self", { timeout: LOOKUP_TIMEOUT_MS });
    const hasUseLimit = data.num_uses !== 0;
    const policies = new Set([...(data.identity_policies ?? []), ...data.policies]);
    const note = hasUseLimit ? "Token with a use limit" : [...policies].join(", ");
    return { principal: data.display_name, note, mayPoll: !hasUseLimit };
  } catch (error) {
    if (error.status === 401) {
      throw new ApiError({
        title: "The token was refused",
        detail: "It is invalid, expired or revoked.",
        remedy: "Get a new one. If it works elsewhere, allow cookies for this site.",
      });
    }
    // The token may not look itself up, or there is no quorum. It can still be good for a view.
    return { principal: "Token", note: "Details unavailable", mayPoll: false };
  }
}

async function describeConnection(api) {
  await api.get("/v1/status").catch((error) => {
    if (error.status === 401) {
      throw new ApiError({
        title: "No valid client certificate",
        detail: "Install one in the browser, or sign in with a token.",
      });
    }
  });
  const note = location.protocol === "https:" ? "Client certificate" : "Unrestricted, without TLS";
  return { principal: "No token", note, mayPoll: true };
}
