// Formats quantities for display.

const LOCALE = "en-US";
const SECONDS = { day: 86_400, hour: 3_600, minute: 60, second: 1 };

export function number(value) {
  return value.toLocaleString(LOCALE, { maximumFractionDigits: value < 10 ? 1 : 0 });
}

export function plural(count, noun) {
  return `${number(count)} ${noun}${count === 1 ? "" : "s"}`;
}

export function bytes(count) {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const power = Math.max(
    units.findLastIndex((_, i) => count >= 1024 ** i),
    0,
  );
  return `${number(count / 1024 ** power)} ${units[power]}`;
}

/** Rounds to the largest unit that fits, as in "3 hours". */
export function duration(seconds) {
  const unit = Object.keys(SECONDS).find((name) => seconds >= SECONDS[name]) ?? "second";
  return plural(Math.round(seconds / SECONDS[unit]), unit);
}

/** In the API's notation, with the largest unit that needs no rounding, as in "90m". */
export function exactDuration(seconds) {
  const unit = Object.keys(SECONDS).find((name) => seconds % SECONDS[name] === 0);
  return `${seconds / SECONDS[unit]}${unit[0]}`;
}

export function relativeTime(timestamp) {
  const seconds = (new Date(timestamp) - Date.now()) / 1000;
  if (Math.abs(seconds) < 5) {
    return "now";
  }
  return seconds < 0 ? `${duration(-seconds)} ago` : `in ${duration(seconds)}`;
}

export function hex(array) {
  return Array.from(array, (byte) => byte.toString(16).padStart(2, "0")).join("");
}
