// The settings of each type of login method, and of its roles.
//
// Writing a configuration replaces it, so `config` must list every field that the API stores.

import {
  choice,
  CODE,
  DURATION,
  FLAG,
  LINES,
  LIST,
  NUMBER,
  OBJECT,
  PASSWORD,
  PEM_BLOCKS,
} from "../lib/settings.js";
import { redirectUri } from "../session/oidc.js";

const CLI_REDIRECT_URI = "http://localhost:8250/oidc/callback";
const CA_HINT = "In PEM format. Leave it empty if the members' JVM trusts the server.";

const advanced = (settings) => settings.map((setting) => ({ ...setting, advanced: true }));

const POLICIES = { name: "token_policies", label: "Policies", kind: LIST, listed: true };

const TOKEN_LIMITS = [
  { name: "token_ttl", label: "Token TTL", kind: DURATION, initial: 3600, listed: true },
  ...advanced([
    { name: "token_max_ttl", label: "Maximum TTL", kind: DURATION },
    { name: "token_period", label: "Renewal period", kind: DURATION },
    { name: "token_explicit_max_ttl", label: "Explicit maximum TTL", kind: DURATION },
    { name: "token_num_uses", label: "Uses per token", kind: NUMBER },
    { name: "token_no_default_policy", label: "Omit the default policy", kind: FLAG },
  ]),
];

const USER_CLAIM = {
  name: "user_claim",
  label: "User claim",
  initial: "sub",
  required: true,
  hint: "Becomes the token's display name.",
};
const GROUPS_CLAIM = { name: "groups_claim", label: "Groups claim" };
const CLAIM_MAPPINGS = {
  name: "claim_mappings",
  label: "Claims to copy into metadata",
  kind: OBJECT,
  placeholder: '{"email": "email"}',
};

const CLAIM_RULES = [
  { name: "bound_audiences", label: "Audiences", kind: LIST },
  { name: "bound_subject", label: "Subject" },
  { name: "bound_claims", label: "Required claims", kind: OBJECT, placeholder: '{"team": "web"}' },
  {
    name: "bound_claims_type",
    label: "Match claims",
    kind: choice({ string: "Exactly", glob: "With * as a wildcard" }),
  },
];

const ISSUER_URL = { name: "oidc_discovery_url", label: "Issuer URL" };
const ISSUER = [
  { name: "oidc_discovery_ca_pem", label: "Issuer CA", kind: CODE, hint: CA_HINT },
  { name: "default_role", label: "Default role", hint: "For a login that names none." },
  ...advanced([
    { name: "bound_issuer", label: "Required issuer" },
    { name: "jwt_supported_algs", label: "Algorithms", kind: LIST },
  ]),
];

/** `role` returns the settings for a role of the method at a given path. */
export const METHOD_TYPES = {
  approle: {
    title: "AppRole",
    role: () => [
      POLICIES,
      ...TOKEN_LIMITS,
      {
        name: "secret_id_ttl",
        label: "Secret ID TTL",
        kind: DURATION,
        hint: "Unlimited if empty.",
      },
      { name: "secret_id_num_uses", label: "Uses per secret ID", kind: NUMBER, advanced: true },
    ],
  },
  oidc: {
    title: "OIDC",
    config: [
      { ...ISSUER_URL, required: true },
      { name: "oidc_client_id", label: "Client ID", required: true },
      {
        name: "oidc_client_secret",
        label: "Client secret",
        kind: PASSWORD,
        required: true,
        hint: "It cannot be read back, so enter it with every change.",
      },
      ...ISSUER,
    ],
    role: (path) => [
      USER_CLAIM,
      { ...GROUPS_CLAIM, initial: "groups" },
      {
        name: "allowed_redirect_uris",
        label: "Redirect URIs",
        kind: LINES,
        initial: [redirectUri(path), CLI_REDIRECT_URI],
        required: true,
        hint: "One per line. Register the same ones with the provider.",
      },
      { name: "oidc_scopes", label: "Scopes besides openid", kind: LIST },
      { ...POLICIES, hint: "Everyone who can use the role gets these. Prefer groups." },
      ...TOKEN_LIMITS,
      ...advanced([...CLAIM_RULES, CLAIM_MAPPINGS]),
    ],
  },
  jwt: {
    title: "JWT",
    config: [
      { ...ISSUER_URL, hint: "Or set a JWKS URL or public keys, under More settings." },
      ...ISSUER,
      ...advanced([
        { name: "jwks_url", label: "JWKS URL" },
        { name: "jwks_ca_pem", label: "JWKS server CA", kind: CODE, hint: CA_HINT },
        { name: "jwt_validation_pubkeys", label: "Public keys", kind: PEM_BLOCKS },
      ]),
    ],
    role: () => [
      POLICIES,
      USER_CLAIM,
      ...CLAIM_RULES,
      ...TOKEN_LIMITS,
      ...advanced([GROUPS_CLAIM, CLAIM_MAPPINGS]),
    ],
  },
  kubernetes: {
    title: "Kubernetes",
    config: [
      {
        name: "kubernetes_host",
        label: "API server",
        initial: "https://kubernetes.default.svc",
        required: true,
      },
      { name: "kubernetes_ca_cert", label: "API server CA", kind: CODE, hint: "In PEM format." },
      {
        name: "token_reviewer_jwt",
        label: "Reviewer token",
        kind: PASSWORD,
        hint: "It cannot be read back. Saving without it removes the stored one.",
      },
      {
        name: "disable_local_ca_jwt",
        label: "Ignore the token and CA of the member's pod",
        kind: FLAG,
      },
    ],
    role: () => [
      POLICIES,
      {
        name: "bound_service_account_names",
        label: "Service accounts",
        kind: LIST,
        required: true,
      },
      { name: "bound_service_account_namespaces", label: "Namespaces", kind: LIST, required: true },
      { name: "audience", label: "Audience" },
      ...TOKEN_LIMITS,
    ],
  },
};
