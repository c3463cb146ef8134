// Parses `.env` files. They have no standard, so this accepts the common subset and expands nothing.
// It must agree with the CLI's `Dotenv`, so it avoids `.`, `\s` and `trim`, which treat some Unicode
// characters as line breaks or spaces.

const BLANK = /(?:[ \t-\r\uFEFF]|#[^\r\n]*)*/y;
const NAME = /(?:export[ \t]+)?([\w.-]+)[ \t]*=/y;
const DOUBLE_QUOTED = /[ \t]*"((?:[^"\\]|\\[^])*)"[ \t]*(?=[#\r\n]|$)/y;
const SINGLE_QUOTED = /[ \t]*'([^']*)'[ \t]*(?=[#\r\n]|$)/y;
const UNQUOTED = /(?![ \t]*["'])([^\r\n]*?)(?=[ \t]#|[\r\n]|$)/y;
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
      take(UNQUOTED)?.replace(/^[ \t]+|[ \t]+$/g, "")
    );
  }

  const fields = new Map();
  for (take(BLANK); position < text.length; take(BLANK)) {
    const start = position;
    const line = () => text.slice(0, start).split("\n").length;
    const name = take(NAME);
    const value = name && takeValue();
    if (value === undefined) {
      throw new Error(`Line ${line()} is not of the form NAME=value. Check it and its quotes.`);
    }
    if (fields.has(name)) {
      throw new Error(`Line ${line()} repeats a name. Remove one of the two lines.`);
    }
    fields.set(name, value);
  }
  return [...fields];
}
