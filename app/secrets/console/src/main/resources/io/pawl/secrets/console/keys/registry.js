// Draws the writer registry of a key: which slot each writer owns, and which epochs it has used.

import { url } from "../lib/api.js";
import { h, svg } from "../lib/dom.js";
import { number } from "../lib/format.js";
import { card, load, pagedTable, placeholder } from "../lib/widgets.js";

const MAX_SLOT = 0xffff;
const MAX_EPOCH = 0xffff;
const EPOCHS_SHOWN = 8;

const INTRODUCTION =
  "Every nonce starts with its writer's slot and epoch. No two writers share a slot, and an epoch only moves forward, so no nonce repeats as long as a majority of the members keeps its history.";

export function registry(api, key) {
  async function render() {
    const { members } = await api.get("/v1/members");
    const names = new Map(members.map(({ name }) => [nodeId(name), name]));
    const columns = {
      Writer: ({ node }) =>
        names.has(node) ? h("strong", {}, names.get(node)) : h("code", {}, node),
      Slot: slotTrack,
      Epochs: epochTrack,
      "Epochs left": ({ last }) => number(MAX_EPOCH - last),
    };
    async function fetchPage(cursor) {
      const { writers, next } = await api.get(url`/v1/writers?key=${key.id}&after=${cursor}`);
      return { items: writers, next };
    }
    const empty = placeholder(
      "key",
      "No writers yet",
      "A member registers before it first encrypts under this key.",
    );
    return [
      h("p", { class: "body muted" }, INTRODUCTION),
      await pagedTable(columns, fetchPage, empty),
    ];
  }
  return card(`Writer registry of ${key.purpose} key ${key.id}`, legend(), load(render));
}

/** The registry stores only the 64-bit FNV-1a hash of a name, as in NodeId.java. */
function nodeId(name) {
  const step = (hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  const hash = new TextEncoder().encode(name).reduce(step, 0xcbf29ce484222325n);
  return hash.toString(16).padStart(16, "0");
}

function slotTrack({ slot }) {
  const ticks = Array.from({ length: 17 }, (_, i) => `${(100 * i) / 16}%`);
  return h(
    "span",
    { class: "slot" },
    h("span", { class: "mono" }, slot),
    svg(
      "svg",
      { "aria-hidden": "true" },
      svg("line", { x2: "100%", y1: "50%", y2: "50%" }),
      ticks.map((x) => svg("line", { x1: x, x2: x, y1: "30%", y2: "70%" })),
      svg("circle", { cx: `${(100 * parseInt(slot, 16)) / MAX_SLOT}%`, cy: "50%", r: 6 }),
    ),
  );
}

/** The epochs around the current one, as the teeth of a ratchet. */
function epochTrack({ first, last }) {
  const start = Math.min(Math.max(first, last - EPOCHS_SHOWN + 3), MAX_EPOCH + 1 - EPOCHS_SHOWN);
  const stateOf = (epoch) => ["spent", "current", "free"][Math.sign(epoch - last) + 1];
  const epochs = Array.from({ length: EPOCHS_SHOWN }, (_, i) => start + i);
  const label = `First epoch ${first}, current epoch ${last}`;
  return h(
    "span",
    { class: "epochs", role: "img", "aria-label": label, title: label },
    epochs.map((epoch) => h("span", { class: `epoch ${stateOf(epoch)}` }, epoch)),
  );
}

function legend() {
  return ["spent", "current", "free"].map((state) =>
    h("span", { class: "legend" }, h("span", { class: `epoch ${state}` }), state),
  );
}
