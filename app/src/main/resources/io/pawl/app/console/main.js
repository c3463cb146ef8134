// Switches between the sign-in page and the views, and between the views themselves.
//
// A view is a function that returns nodes. It is given the API client, the session, the parameters
// in the location, and a signal that aborts when the user leaves it.

import { accessView } from "./access/access.js";
import { clusterView } from "./cluster/cluster.js";
import { keysView } from "./keys/keys.js";
import { fill, h } from "./lib/dom.js";
import { currentRoute, href } from "./lib/route.js";
import { button, icon } from "./lib/widgets.js";
import { secretsView } from "./secrets/secrets.js";
import { brand, signInPage } from "./sign-in.js";

const PAGES = [
  { id: "cluster", title: "Cluster", icon: "cluster", view: clusterView },
  { id: "secrets", title: "Secrets", icon: "lock", view: secretsView },
  { id: "keys", title: "Keys", icon: "key", view: keysView },
  { id: "access", title: "Access", icon: "shield", view: accessView },
];

let currentScreen = new AbortController();

/** Replaces the screen, which ends the listeners and the polling of the old one. */
function show(title, render) {
  currentScreen.abort();
  currentScreen = new AbortController();
  document.title = `${title} · Pawl`;
  const app = fill(document.getElementById("app"), render(currentScreen.signal));
  (app.querySelector("[autofocus]") ?? app.querySelector("h1")).focus();
}

function showSignIn(reason) {
  show("Sign in", () => signInPage(showView, reason));
}

function signOut(session, reason) {
  session.api.close();
  showSignIn(reason);
}

function showView(session) {
  const { page: id, parameters } = currentRoute();
  const page = PAGES.find((candidate) => candidate.id === id) ?? PAGES[0];
  show(page.title, (signal) => {
    const { api } = session;
    const expire = () =>
      signOut(session, "Your credential has expired, or was revoked or used up.");
    api.addEventListener("rejected", expire, { signal });
    addEventListener("hashchange", () => showView(session), { signal });
    // Otherwise, the Back button could restore the page with its token.
    addEventListener("pagehide", () => signOut(session), { signal });
    const content = page.view({ api, session, parameters, signal });
    return h(
      "div",
      { class: "shell" },
      sidebar(page, session),
      h("main", { class: "stack" }, content),
    );
  });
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
    h("nav", { "aria-label": "Main" }, PAGES.map(link)),
    h(
      "div",
      { class: "session" },
      h("div", {}, h("strong", {}, session.principal), h("small", {}, session.note)),
      button("Sign out", () => signOut(session)),
    ),
  );
}

showSignIn();
