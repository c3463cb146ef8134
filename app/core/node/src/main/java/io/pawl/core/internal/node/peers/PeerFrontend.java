// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.peers;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import io.pawl.core.internal.node.frontend.Frontend;
import io.pawl.core.internal.node.frontend.Standby;
import io.pawl.core.internal.node.monitor.Readiness;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.replica.Replica;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.keyring.KeyTable;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.log.Member;
import io.pawl.ports.peers.Promise;
import io.pawl.ports.support.ResourceStack;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The default frontend, which responds to {@link HttpPeers} and to nobody else. */
public final class PeerFrontend implements Frontend {
  private final Context node;
  private volatile Optional<Replica> attached = Optional.empty();

  public PeerFrontend(Context node) {
    HostAndPort self = node.settings().http().advertised();
    checkArgument(
        node.settings().join().contains(self),
        "The peers must include this node's HTTP address, spelled %s.",
        self);
    this.node = node;
  }

  @Override
  public void listen(ResourceStack resources) {
    resources
        .add(
            new PeerListener(
                Optional.ofNullable(node.credentials()).map(MemberCredentials::members),
                this::respond))
        .listen(node.settings().http());
  }

  @Override
  public void attach(Replica member, Readiness readiness, ResourceStack resources) {
    attached = Optional.of(member);
  }

  private Record respond(PeerListener.Request request) {
    return switch (request.route()) {
      case "GET /v1/status" -> status(request);
      case "GET /v1/members" ->
          MemberApi.MemberList.of(
              serving()
                  .map(it -> it.cluster().memberStatuses())
                  .orElseGet(() -> stored().survey())
                  .join());
      case "POST /v1/members" -> join(request);
      case "GET /v1/digest" ->
          new MemberApi.Digest(member().applier().digestAt(request.number("index")));
      case "GET /v1/keys/ring" ->
          new MemberApi.Ring(KeyTable.ring(current().state()).map(KeyRingCodec::encode));
      case "GET /v1/keys/needed" -> isNeeded(current(), request);
      case "POST /v1/compaction" ->
          new MemberApi.Compacted(
              List.of(current().cluster().compactLocally(request.parameter("member"))));
      case "POST /v1/cluster/promise" -> leave(request);
      default -> throw RequestError.REQUEST_MALFORMED.fault("This address serves only members.");
    };
  }

  private MemberApi.Member status(PeerListener.Request request) {
    List<String> own = Lists.transform(node.settings().join(), HostAndPort::toString);
    checkArgument(
        Set.copyOf(request.query().getOrDefault("peer", own)).equals(Set.copyOf(own)),
        "Its peers are %s. Give every node the same list.",
        own);
    return MemberApi.Member.of(
        serving().map(it -> it.cluster().self().get()).orElseGet(() -> stored().status()));
  }

  private MemberApi.JoinResponse join(PeerListener.Request request) {
    MemberApi.JoinRequest body = request.json(MemberApi.JoinRequest.class);
    Member joiner = new Member(body.id(), body.listen(), body.address());
    request.requireFrom(joiner.name());
    Replica member = member();
    // After losing its data, this node would not ask the joiner before starting a second cluster.
    checkArgument(
        body.member() || node.settings().join().contains(HostAndPort.fromString(body.address())),
        "%s does not list %s as a peer. Restart it with the addresses of all nodes.",
        node.settings().name().value(),
        body.address());
    ClusterVersion supported = new ClusterVersion(body.supportedVersion());
    return new MemberApi.JoinResponse(
        member.cluster().join(joiner, body.cluster(), supported, body.member()).join());
  }

  private static MemberApi.Needed isNeeded(Replica member, PeerListener.Request request) {
    DekId key = new DekId(request.number("key"));
    return new MemberApi.Needed(
        member.retirement().isNeededBy(request.parameter("member"), key, member.state()));
  }

  private Promise leave(PeerListener.Request request) {
    MemberApi.PromiseRequest body = request.json(MemberApi.PromiseRequest.class);
    NodeName recoverer = new NodeName(body.recoverer());
    request.requireFrom(recoverer);
    return node.initializer().leave(ClusterId.parse(body.cluster()), recoverer);
  }

  /** The serving member, once it has applied every acknowledged write. */
  private Replica current() {
    Replica member = member();
    member.catchUp().join();
    return member;
  }

  private Replica member() {
    return serving().orElseThrow(node.standby()::refusal);
  }

  private Optional<Replica> serving() {
    return attached.filter(any -> node.standby().isServing());
  }

  private Standby.StoredMember stored() {
    return node.standby().storedMember().orElseThrow(node.standby()::refusal);
  }
}
