// Signs in through an OpenID provider, by sending the whole tab there and back.

import { Api, ApiError } from "../lib/api.js";
import { hex } from "../lib/format.js";
import { startWithToken } from "./session.js";

/** The flow is kept in session storage, so only the tab that started it can finish it. */
const STORAGE_KEY = "pawl-oidc-flow";
const NONCE_BYTES = 20;

/** Resolves to the methods that the sign-in page may show, as `{method, description}`. */
export async function listedMethods() {
  const { data } = await new Api().get("/v1/sys/internal/ui/mounts");
  return Object.entries(data.auth)
    .filter(([, { type }]) => type === "oidc")
    .map(([path, { description }]) => ({ method: path.slice(0, -1), description }));
}

/** The same as in Vault, so that a provider's registration works for both. */
export function redirectUri(method) {
  return `${location.origin}/ui/vault/auth/${method}/oidc/callback`;
}

export function isCallback() {
  return location.pathname.endsWith("/oidc/callback");
}

/** @param role empty for the method's default role */
export async function startFlow(method, role = "") {
  const nonce = hex(crypto.getRandomValues(new Uint8Array(NONCE_BYTES)));
  const request = { role, redirect_uri: redirectUri(method), client_nonce: nonce };
  const { data } = await new Api()
    .post(`/v1/auth/${method}/oidc/auth_url`, request)
    .catch((error) => {
      // The API does not tell an anonymous client which paths exist.
      throw [401, 404].includes(error.status)
        ? new Error(`There is no OIDC login method at ${method}. Ask an operator for its path.`)
        : error;
    });
  const state = new URL(data.auth_url).searchParams.get("state");
  const flow = { method, nonce, state, fragment: location.hash };
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify(flow));
  location.assign(data.auth_url);
}

/** Resolves to a session, and replaces the callback's URL with the one where the flow started. */
export async function finishFlow() {
  const response = new URLSearchParams(location.search);
  const flow = JSON.parse(sessionStorage.getItem(STORAGE_KEY));
  const isExpected =
    flow !== null &&
    flow.state === response.get("state") &&
    redirectUri(flow.method) === location.origin + location.pathname;
  sessionStorage.removeItem(STORAGE_KEY);
  history.replaceState(null, "", `/ui/${flow?.fragment ?? ""}`);

  // Anyone can link to the callback, with their own code or with a misleading error message.
  if (!isExpected) {
    throw new ApiError({
      title: "This sign-in did not start in this tab",
      detail: "It was ignored.",
      remedy: "Sign in again.",
    });
  }
  if (response.has("error")) {
    throw new ApiError({
      title: "The provider refused the sign-in",
      detail: `It reported "${response.get("error_description") ?? response.get("error")}".`,
      remedy: "Try again, or ask its administrator for access.",
    });
  }
  const forwarded = [...response].filter(([name]) => ["state", "code", "iss"].includes(name));
  const query = new URLSearchParams([...forwarded, ["client_nonce", flow.nonce]]);
  const { auth } = await new Api().get(`/v1/auth/${flow.method}/oidc/callback?${query}`);
  return startWithToken(auth.client_token, { ownsToken: true });
}
