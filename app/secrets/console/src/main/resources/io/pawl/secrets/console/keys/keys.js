// The Keys view: the key ring, the progress of re-encryption, and the writers of one key.

import { poll } from "../lib/api.js";
import { h, update } from "../lib/dom.js";
import { duration, number, plural } from "../lib/format.js";
import { href, navigate } from "../lib/route.js";
import {
  badge,
  button,
  card,
  load,
  pageHeader,
  prose,
  stats,
  table,
  time,
} from "../lib/widgets.js";
import { registry } from "./registry.js";

const INTERVAL_MS = 3_000;
const MAX_POLLS_WITHOUT_PROGRESS = 5;

export function keysView({ api, session, parameters, signal }) {
  async function render() {
    let ring = await api.get("/v1/keys");
    const chosen =
      ring.keys.find((key) => `${key.id}` === parameters.key) ?? active(ring, "storage");
    const sections = () => [summary(ring), reencryption(ring), keyTable(ring, chosen)];
    const overview = h("div", { class: "stack" }, sections());

    // Listing the keys is audited, so the view refreshes only while re-encryption advances.
    let idlePolls = 0;
    async function refresh() {
      const before = leftToReencrypt(ring);
      ring = await api.get("/v1/keys").catch(() => ring);
      idlePolls = leftToReencrypt(ring) === before ? idlePolls + 1 : 0;
      update(overview, sections());
      return leftToReencrypt(ring) > 0 && idlePolls < MAX_POLLS_WITHOUT_PROGRESS;
    }
    if (session.mayPoll && leftToReencrypt(ring) > 0) {
      poll(refresh, INTERVAL_MS, signal);
    }
    return [overview, chosen && registry(api, chosen)];
  }
  const reload = button("Refresh", () => navigate());
  return [pageHeader("Keys", "The keys that encrypt secrets and the log", reload), load(render)];
}

function active({ keys }, purpose) {
  return keys.find((key) => key.purpose === purpose && key.state === "active");
}

function ciphertexts(keys) {
  return keys.reduce((sum, key) => sum + key.ciphertexts, 0);
}

function leftToReencrypt({ keys }) {
  return ciphertexts(keys.filter((key) => key.state === "old"));
}

function summary(ring) {
  const period = ring.schedule.period_seconds;
  return stats(
    [
      "Active storage key",
      active(ring, "storage")?.id ?? "None",
      "Encrypts secrets and transit keys",
    ],
    ["Active raft key", active(ring, "raft")?.id ?? "None", "Encrypts the log and backups"],
    [
      "Scheduled rotation",
      period ? `Every ${duration(period)}` : "Off",
      prose("Set with `pawl rotate --every`"),
    ],
  );
}

function reencryption(ring) {
  const total = ciphertexts(ring.keys);
  const left = leftToReencrypt(ring);
  const done = left > 0 ? (total - left) / total : 1;
  const text =
    left > 0
      ? `${number(left)} of ${plural(total, "ciphertext")} left. If this number stops falling, read the leader's log.`
      : `Nothing is left under an old key. The active storage key has ${plural(total, "ciphertext")}.`;
  return card(
    "Re-encryption",
    left > 0 ? badge(`${Math.floor(100 * done)}%`, "accent") : badge("complete", "good"),
    h(
      "div",
      { class: "body" },
      h("progress", { value: done, "aria-label": "Re-encryption" }),
      h("p", { class: "muted" }, text),
    ),
  );
}

function nextStep({ id, state, ciphertexts: count }) {
  if (state === "active") {
    return null;
  }
  if (count > 0) {
    return "Wait for re-encryption";
  }
  return prose(`\`pawl keys retire ${id}\``);
}

function keyTable({ keys }, chosen) {
  const columns = {
    Key: ({ id }) =>
      h(
        "a",
        {
          class: "mono",
          href: href("keys", { key: id }),
          "aria-current": id === chosen?.id && "true",
        },
        id,
      ),
    Purpose: ({ purpose }) => purpose,
    State: ({ state }) => badge(state, state === "active" ? "good" : "plain"),
    Created: ({ created }) => created && time(created),
    Ciphertexts: (key) => (key.purpose === "storage" ? number(key.ciphertexts) : null),
    Writers: ({ writers }) => number(writers),
    "Next step": nextStep,
  };
  const newestFirst = keys.toSorted((a, b) => b.revision - a.revision);
  return card("Key ring", "Choose a key to see its writers", table(columns, newestFirst));
}
