// Judges a cluster by what its members report. 

const MAX_LAG = 1000;

// A member reports these kinds too, but the console judges them from all reports together.
const CLUSTER_WIDE = ["member_unreachable", "too_few_members", "upgrade_unfinished"];

const TITLES = {
  backup_failing: (name) => `The backups of ${name} are failing`,
  backup_overdue: (name) => `A backup of ${name} is overdue`,
  certificate_expiring: (name) => `The certificate of ${name} expires within a week`,
  certificate_invalid: (name) => `The TLS files of ${name} need fixing`,
  disk_space_low: (name) => `${name} is running out of disk space`,
  row_limit_near: (name) => `${name} is running out of memory for rows`,
};

const SUSPENDED = {
  copied:
    "Its data was copied or moved. It rejoins once there is a leader; otherwise run `pawl recover`.",
  damaged:
    "Its data is damaged. It repairs itself once there is a leader; otherwise run `pawl recover`.",
  rejoining: "It is rejoining with a new identity. Check its log if this takes long.",
  fenced:
    "It has left its cluster because of a recovery or a restore. Its log says what to do.",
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
      ...members.flatMap((it) => [...memberWarnings(it), ...reportedWarnings(it)]),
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
  const tooFew = members
    .flatMap((member) => member.warnings ?? [])
    .find(({ kind }) => kind === "too_few_members");
  if (tooFew) {
    yield warning("The cluster has too few members", tooFew.message);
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

function* memberWarnings({ id, name, state, role, waiting, lag }) {
  if (state === "down") {
    yield warning(
      `${name} is unreachable`,
      `Check its volume, and restart it. Only if its data is lost, run \`pawl members remove ${id}\`, so that an empty node can take its place.`,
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
}

function reportedWarnings({ name, warnings = [] }) {
  return warnings
    .filter(({ kind }) => !CLUSTER_WIDE.includes(kind))
    .map(({ kind, message }) => warning(TITLES[kind]?.(name) ?? `${name} needs attention`, message));
}

function warning(title, remedy) {
  return { tone: "warn", title, remedy };
}
