// Parses `.env` files. They have no standard, so this accepts the common subset and expands nothing.

const BLANK = /(?:\s|#.*)*/y;
const NAME = /(?:export[ \t]+)?([\w.-]+)[ \t]*=/y;
const DOUBLE_QUOTED = /[ \t]*"((?:[^"\\]|\\[^])*)"[ \t]*(?:#.*)?$/my;
const SINGLE_QUOTED = /[ \t]*'([^']*)'[ \t]*(?:#.*)?$/my;
const UNQUOTED = /(?![ \t]*["'])(.*?)(?:[ \t]#.*)?$/my;
const ESCAPES = { n: "\n", r: "\r", t: "\t", '"': '"', "\\": "\\", $: "$", "`": "`" };

/** Returns pairs of a name and a value. Throws rather than skip a line that it cannot parse. */
export function parseDotenv(text) {
  let position = 0;

  /** Advances past a pattern and returns its group, or returns undefined if it does not match. */
  function take(pattern) {
    pattern.lastIndex = position;
    const match = pattern.exec(text);
    position += match?.[0].length ?? 0;
    return match?.[1];
  }

  function takeValue() {
    const unescape = (sequence, character) => ESCAPES[character] ?? sequence;
    return (
      take(DOUBLE_QUOTED)?.replace(/\\(.)/g, unescape) ??
      take(SINGLE_QUOTED) ??
      take(UNQUOTED)?.trim()
    );
  }

  const fields = [];
  for (take(BLANK); position < text.length; take(BLANK)) {
    const name = take(NAME);
    const value = name && takeValue();
    if (value === undefined) {
      const line = text.slice(0, position).split("\n").length;
      throw new Error(`Line ${line} is not of the form NAME=value. Check it and its quotes.`);
    }
    fields.push([name, value]);
  }
  return fields;
}
