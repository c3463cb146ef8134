// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.log;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.net.HostAndPort;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/// The configuration of one member's log. Only the member and its files are required. The [Builder]
/// describes the other settings, and their defaults.
public record LogSettings(
    RaftMember self,
    LogFiles files,
    Optional<HostAndPort> bind,
    List<RaftMember> initialMembers,
    Optional<Tls> tls,
    long snapshotEvery,
    Supplier<Optional<String>> notReadyReason,
    Function<Proposal, Optional<Result>> admission,
    Supplier<ClusterVersion> clusterVersion,
    Consumer<Fault> onUnusableSnapshot) {

  /// Lets the number of entries between snapshots grow with the size of the state.
  public static final long AUTOMATIC_SNAPSHOTS = 0;

  /// Mutual TLS between the members.
  ///
  /// @param context trusts only members
  /// @param clock decides when the certificate of an established connection has expired
  public record Tls(SSLContext context, InstantSource clock) {}

  public LogSettings {
    initialMembers = List.copyOf(initialMembers);
    checkArgument(snapshotEvery >= 0, "The number of entries between snapshots is negative.");
  }

  public static Builder builder(RaftMember self, LogFiles files) {
    return new Builder(self, files);
  }

  /// Collects the optional settings.
  public static final class Builder {
    private final RaftMember self;
    private final LogFiles files;
    private Optional<HostAndPort> bind = Optional.empty();
    private List<RaftMember> initialMembers = List.of();
    private Optional<Tls> tls = Optional.empty();
    private long snapshotEvery = AUTOMATIC_SNAPSHOTS;
    private Supplier<Optional<String>> notReadyReason = Optional::empty;
    private Function<Proposal, Optional<Result>> admission = _ -> Optional.empty();
    private Supplier<ClusterVersion> clusterVersion = () -> ClusterVersion.INITIAL;
    private Consumer<Fault> onUnusableSnapshot = _ -> {};

    private Builder(RaftMember self, LogFiles files) {
      this.self = self;
      this.files = files;
    }

    /// Sets the address to listen on. By default, the member opens no port and reaches nobody.
    @CanIgnoreReturnValue
    public Builder bind(HostAndPort address) {
      bind = Optional.of(address);
      return this;
    }

    /// Sets the members of a new cluster, which include this one. Each of them must be given the
    /// same list. The list is ignored once the log has a configuration of its own. By default, a
    /// new member waits until it has [joined][LogMembership#join] an existing cluster.
    @CanIgnoreReturnValue
    public Builder initialMembers(List<RaftMember> members) {
      initialMembers = members;
      return this;
    }

    /// Enables TLS. By default, anyone who can reach the port can act as a member.
    @CanIgnoreReturnValue
    public Builder tls(SSLContext context, InstantSource clock) {
      tls = Optional.of(new Tls(context, clock));
      return this;
    }

    /// Sets the number of entries between snapshots. Large entries trigger one sooner. The default
    /// is [#AUTOMATIC_SNAPSHOTS].
    @CanIgnoreReturnValue
    public Builder snapshotEvery(long entries) {
      snapshotEvery = entries;
      return this;
    }

    /// Keeps the member from being elected while the supplier returns a reason.
    @CanIgnoreReturnValue
    public Builder notReadyReason(Supplier<Optional<String>> reason) {
      notReadyReason = reason;
      return this;
    }

    /// Sets a check that runs on the leader before a proposal is appended, and may refuse it. The
    /// check sees the command opened, and must neither block nor throw. The sentinel of a refusal
    /// must be one that `Sentinels` lists, because it reaches a follower by name.
    @CanIgnoreReturnValue
    public Builder admission(Function<Proposal, Optional<Result>> check) {
      admission = check;
      return this;
    }

    /// Supplies the cluster version of the applied state, without blocking. The log admits no node
    /// that lacks support for that version. Once the version is past [ClusterVersion#INITIAL], the
    /// log also gives each entry a [lineage][Applier.Entry#lineage], with which it detects a fork
    /// of its history. By default, it does neither.
    @CanIgnoreReturnValue
    public Builder clusterVersion(Supplier<ClusterVersion> version) {
      clusterVersion = version;
      return this;
    }

    /// Sets a listener for a snapshot that is unusable at startup. The log replaces such a snapshot
    /// with a new one from the store, and starts normally, so no exception reports it.
    @CanIgnoreReturnValue
    public Builder onUnusableSnapshot(Consumer<Fault> listener) {
      onUnusableSnapshot = listener;
      return this;
    }

    public LogSettings build() {
      return new LogSettings(
          self,
          files,
          bind,
          initialMembers,
          tls,
          snapshotEvery,
          notReadyReason,
          admission,
          clusterVersion,
          onUnusableSnapshot);
    }
  }
}
