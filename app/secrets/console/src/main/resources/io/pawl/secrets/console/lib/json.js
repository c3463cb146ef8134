// JSON that people edit. Numbers keep their digits, which a double would round.

/** @param subject what the text is, to start an error message with */
export function parseJson(text, subject = "The value") {
  try {
    return JSON.parse(text, (_, value, context) =>
      typeof value === "number" ? JSON.rawJSON(context.source) : value,
    );
  } catch (error) {
    // The browser's own message may quote the text, which may be secret.
    const [, line, column] = error.message.match(/line (\d+) column (\d+)/) ?? [];
    const position = line ? ` at line ${line}, column ${column}` : "";
    throw new Error(
      `${subject} is not valid JSON${position}. Check its commas, quotes and brackets.`,
    );
  }
}

export function formatJson(value) {
  return JSON.stringify(value, null, 2);
}
