// Derives request rates and latencies from successive readings of a member's /metrics.

const HISTORY_MS = 5 * 60_000;

/** Probes, the members' checks on each other and the console's polling are not client traffic. */
const MONITORING = new Set([
  "console",
  "digest",
  "health",
  "member.join",
  "member.list",
  "metrics",
  "status",
]);

const BUCKET = /^pawl_request_seconds_bucket\{operation="(.*)",outcome="(.*)",le="(.*)"\} (.*)$/gm;
const PROCESS_START = /^process_start_time_seconds (.*)$/m;

export class Traffic {
  /** `{time, requests, failures, median, p99}`, per second and in milliseconds. Oldest first. */
  samples = [];

  /** Counters can only be compared within a process, and a load balancer may switch between them. */
  #previous;

  record(metrics, time) {
    const current = { time, ...parse(metrics) };
    if (this.#previous && this.#previous.process === current.process) {
      this.samples.push(difference(this.#previous, current));
    }
    this.#previous = current;
    this.samples = this.samples.filter((sample) => sample.time >= time - HISTORY_MS);
  }
}

/** Sums the cumulative histograms of all operations, by upper bound in seconds. */
function parse(metrics) {
  const buckets = new Map();
  let failures = 0;
  for (const [, operation, outcome, le, count] of metrics.matchAll(BUCKET)) {
    if (!MONITORING.has(operation)) {
      const bound = le === "+Inf" ? Infinity : Number(le);
      buckets.set(bound, (buckets.get(bound) ?? 0) + Number(count));
      failures += bound === Infinity && outcome !== "ok" ? Number(count) : 0;
    }
  }
  return { process: metrics.match(PROCESS_START)?.[1], buckets, failures };
}

function difference(before, after) {
  const seconds = (after.time - before.time) / 1000;
  const buckets = [...after.buckets].map(([bound, count]) => ({
    bound,
    count: count - (before.buckets.get(bound) ?? 0),
  }));
  const total = buckets.at(-1)?.count ?? 0;
  return {
    time: after.time,
    requests: total / seconds,
    failures: (after.failures - before.failures) / seconds,
    median: total > 0 ? 1000 * valueAtRank(buckets, 0.5 * total) : null,
    p99: total > 0 ? 1000 * valueAtRank(buckets, 0.99 * total) : null,
  };
}

/** Interpolates within a bucket. The last one has no upper bound, so its lower bound stands in. */
function valueAtRank(buckets, rank) {
  const index = buckets.findIndex(({ count }) => count >= rank);
  const lower = buckets[index - 1] ?? { bound: 0, count: 0 };
  const upper = buckets[index];
  const fraction = (rank - lower.count) / (upper.count - lower.count);
  return upper.bound === Infinity
    ? lower.bound
    : lower.bound + fraction * (upper.bound - lower.bound);
}
