// Judges a cluster by what its members report. The thresholds are those of the alerting rules.

const MAX_LAG = 1000;
const CERTIFICATE_WARNING_MS = 7 * 86_400_000;

const SUSPENDED = {
  copied:
    "Its data was copied or moved. It rejoins once there is a leader; otherwise run `pawl recover`.",
  damaged:
    "Its data is damaged. It repairs itself once there is a leader; otherwise run `pawl recover`.",
  rejoining: "It is rejoining with a new identity. Check its log if this takes long.",
  fenced:
    "It has left its cluster for a recovery. If that has failed, run `pawl recover` again.",
};

/** Returns the leader that a majority follows, each member's lag, and the warnings. */
export function assess(reports) {
  const committed = Math.max(...reports.map((member) => member.committed ?? 0));
  const members = reports
    .map((member) => ({
      ...member,
      lag: member.state === "up" ? Math.max(committed - member.applied, 0) : null,
    }))
    .toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const majority = Math.floor(members.length / 2) + 1;
  const followersOf = (leader) => members.filter((member) => member.leader === leader.name).length;
  const leader = members.find(
    (member) => member.role === "leader" && followersOf(member) >= majority,
  );
  return {
    members,
    leader,
    tolerance: leader ? followersOf(leader) - majority : 0,
    warnings: [
      ...clusterWarnings(members, leader),
      ...members.flatMap((it) => [
        ...memberWarnings(it),
        ...certificateWarnings(it),
        ...backupWarnings(it),
      ]),
    ],
  };
}

function* clusterWarnings(members, leader) {
  if (!leader) {
    yield {
      tone: "bad",
      title: "The cluster has no quorum",
      remedy:
        "Reads and writes fail until a majority elects a leader. Start the members that are down. If they are lost for good, run `pawl recover`.",
    };
  }
  const up = members.filter((member) => member.state === "up");
  if (new Set(up.map((member) => member.version)).size > 1) {
    yield warning(
      "The members run different releases",
      "Finish the rolling upgrade, or roll it back.",
    );
  } else if (members.every((member) => member.supported_version > member.cluster_version)) {
    yield warning(
      "An upgrade is pending",
      "Every member supports a newer cluster version. Run `pawl upgrade` to enable it. After that, members cannot be rolled back.",
    );
  }
}

function* memberWarnings({ name, state, role, waiting, lag, disk, rows }) {
  if (state === "down") {
    yield warning(
      `${name} is unreachable`,
      `Restart it, or replace it with a node of the same name. If it is gone for good, run \`pawl members remove ${name}\`.`,
    );
    return;
  }
  if (role in SUSPENDED) {
    yield warning(`${name} is suspended`, SUSPENDED[role]);
  } else if (waiting) {
    yield warning(`${name} is not ready`, waiting);
  } else if (lag > MAX_LAG) {
    yield warning(`${name} is lagging`, "If it does not catch up, check its disk and its network.");
  }
  if (disk.free < 2 * disk.reserve) {
    yield warning(
      `${name} is running out of disk space`,
      "Below the reserve, the cluster refuses writes. Grow the disk, or purge secrets and run `pawl compact`.",
    );
  }
  if (rows && rows.count > 0.9 * rows.limit) {
    yield warning(
      `${name} is running out of memory for rows`,
      "At its row limit, the cluster refuses writes. Purge secrets, or restart it with a larger heap.",
    );
  }
}

function* certificateWarnings({ name, certificate_expiry: expiry, certificate_warning: problem }) {
  if (problem) {
    yield warning(`The TLS files of ${name} need fixing`, problem);
  }
  if (expiry && new Date(expiry) - Date.now() < CERTIFICATE_WARNING_MS) {
    yield warning(
      `The certificate of ${name} expires within a week`,
      "Renew it. The member loads the new files without a restart.",
    );
  }
}

function* backupWarnings({ name, backups }) {
  if (backups?.failing) {
    const last = backups.last_success ? new Date(backups.last_success).toLocaleString() : "unknown";
    yield warning(`The backups of ${name} are failing`, `Its log says why. Last backup: ${last}.`);
  }
}

function warning(title, remedy) {
  return { tone: "warn", title, remedy };
}
