// Shows the differences between two values, line by line.

import { h } from "../lib/dom.js";
import { lines } from "./content.js";

/** Aligning takes quadratic time and memory. Beyond this, all lines are shown as replaced. */
const MAX_CELLS = 4_000_000;

export function diff(before, after) {
  const edits = align(lines(before), lines(after));
  const isSame = edits.every(([tag]) => tag === "span");
  return [
    isSame && h("p", { class: "muted" }, "The contents are the same."),
    h(
      "div",
      { class: "diff mono" },
      edits.map(([tag, line]) => h(tag, {}, line)),
    ),
  ];
}

/** Tags each line as "del", "ins" or "span", keeping a longest common subsequence. */
function align(before, after) {
  const edits = [];
  let [i, j] = [0, 0];
  if (before.length * after.length <= MAX_CELLS) {
    const common = commonLengths(before, after);
    while (i < before.length && j < after.length) {
      if (before[i] === after[j]) {
        edits.push(["span", before[i++]]);
        j++;
      } else if (common[i + 1][j] >= common[i][j + 1]) {
        edits.push(["del", before[i++]]);
      } else {
        edits.push(["ins", after[j++]]);
      }
    }
  }
  const removed = before.slice(i).map((line) => ["del", line]);
  const added = after.slice(j).map((line) => ["ins", line]);
  return [...edits, ...removed, ...added];
}

/** Element [i][j] is the length of the longest common subsequence of the lines from i and j on. */
function commonLengths(before, after) {
  const common = Array.from({ length: before.length + 1 }, () => new Uint16Array(after.length + 1));
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      common[i][j] =
        before[i] === after[j]
          ? common[i + 1][j + 1] + 1
          : Math.max(common[i + 1][j], common[i][j + 1]);
    }
  }
  return common;
}
