// Switches between the sign-in page and the views, and between the views themselves.
//
// A view is a function that returns nodes. It is given the API client, the session, the parameters
// in the location, and a signal that aborts when the user leaves it.

import { ACCESS_TABS, accessView } from "./access/access.js";
import { clusterView } from "./cluster/cluster.js";
import { keysView } from "./keys/keys.js";
import { closeDialogs, confirmDiscard, hasDraft } from "./lib/dialog.js";
import { fill, h } from "./lib/dom.js";
import { currentRoute, href } from "./lib/route.js";
import { clearWarnings, placeWarnings } from "./lib/warnings.js";
import { button, clearToast, icon, spinner, toast } from "./lib/widgets.js";
import { secretsView } from "./secrets/secrets.js";
import { finishFlow, isCallback } from "./session/oidc.js";
import { OPERATOR } from "./session/permissions.js";
import { forget, resume, sessionEnded, signOut } from "./session/session.js";
import { brand, signInPage } from "./session/sign-in.js";

const PAGES = [
  { id: "cluster", title: "Cluster", icon: "cluster", view: clusterView },
  { id: "secrets", title: "Secrets", icon: "lock", view: secretsView },
  { id: "keys", title: "Keys", icon: "key", view: keysView, anyOf: [OPERATOR] },
  {
    id: "access",
    title: "Access",
    icon: "shield",
    view: accessView,
    anyOf: ACCESS_TABS.flatMap((tab) => tab.anyOf),
  },
];

let currentScreen = new AbortController();

/** Replaces the screen, which ends the listeners and the polling of the old one. */
function show(title, render) {
  currentScreen.abort();
  currentScreen = new AbortController();
  document.title = `${title} · Pawl`;
  const app = fill(document.getElementById("app"), render(currentScreen.signal));
  (app.querySelector("[autofocus]") ?? app.querySelector("h1"))?.focus();
  placeWarnings();
}

function showSpinner() {
  closeDialogs({ keepDrafts: false });
  show("Loading", spinner);
}

function showSignIn(error) {
  closeDialogs({ keepDrafts: false });
  clearToast();
  clearWarnings();
  show("Sign in", () => signInPage(enter, error));
}

/** Operators start with the cluster's health, and everyone else with their secrets. */
async function enter(session) {
  const { permissions } = session;
  const [pages, isOperator] = await Promise.all([
    permissions.filter(PAGES),
    permissions.allow(OPERATOR),
  ]);
  const home = pages.find(({ id }) => id === (isOperator ? "cluster" : "secrets"));
  showView({ ...session, pages: [home, ...pages.filter((page) => page !== home)] });
}

async function leave(session) {
  showSpinner();
  await signOut(session).then(() => showSignIn(), showSignIn);
  session.api.close();
}

function expire(session) {
  const losesDraft = hasDraft() || document.querySelector(".unsaved") !== null;
  forget(session.saved);
  session.api.close();
  showSignIn(sessionEnded());
  if (losesDraft) {
    toast("Your unsaved changes were discarded. Sign in, and make them again.");
  }
}

function showView(session) {
  const { page: id, parameters } = currentRoute();
  const page = session.pages.find((candidate) => candidate.id === id) ?? session.pages[0];
  closeDialogs({ keepDrafts: true });
  show(page.title, (signal) => {
    const { api } = session;
    api.addEventListener("rejected", () => expire(session), { signal });
    const shown = location.href;
    addEventListener("hashchange", () => changeView(session, shown), { signal });
    const content = page.view({ api, session, parameters, signal });
    return h(
      "div",
      { class: "shell" },
      sidebar(page, session),
      h("main", { class: "stack" }, content),
    );
  });
}

/** The location has already changed, so it is reverted until the user agrees to lose a draft. */
function changeView(session, shown) {
  const target = location.href;
  if (isViewEdited()) {
    history.replaceState(null, "", shown);
  }
  confirmDiscard(isViewEdited(), () => {
    history.replaceState(null, "", target);
    showView(session);
  });
}

function isViewEdited() {
  return document.querySelector("main .unsaved") !== null;
}

function sidebar(current, session) {
  const link = (page) =>
    h(
      "a",
      { href: href(page.id), "aria-current": page === current && "page" },
      icon(page.icon),
      page.title,
    );
  return h(
    "header",
    { class: "sidebar" },
    brand(),
    h("nav", { "aria-label": "Main" }, session.pages.map(link)),
    h(
      "div",
      { class: "session" },
      h("div", {}, h("strong", {}, session.principal), h("small", {}, session.note)),
      button("Sign out", () => confirmDiscard(isViewEdited(), () => leave(session))),
    ),
  );
}

/** A stray callback must not make a user who is still signed in appear to be signed out. */
async function resumeDespite(error) {
  return (await resume()) ?? Promise.reject(error);
}

function restart() {
  showSpinner();
  location.reload();
}

addEventListener("submit", clearWarnings, { capture: true });
addEventListener("beforeunload", (event) => {
  if (hasDraft() || isViewEdited()) {
    event.preventDefault();
  }
});
// Another tab has signed in or out.
addEventListener("storage", restart);
// Otherwise, the Back button could restore a revealed secret after the session has ended.
addEventListener("pagehide", showSpinner);
addEventListener("pageshow", ({ persisted }) => persisted && restart());

showSpinner();
const opening = isCallback() ? finishFlow().catch(resumeDespite) : resume();
opening.then((session) => (session ? enter(session) : showSignIn()), showSignIn);
