// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.core.internal.protocol.MemberApi.MemberList;
import io.pawl.core.internal.protocol.MemberApi.MemberReport;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.LogPosition;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The response of one address to a survey, or the reason why there is none.
///
/// @param cluster empty if the node is unreachable, or does not say which cluster it belongs to
/// @param list the members as this node sees them; empty after a failure
record NodeResponse(
    URI url, Optional<ClusterId> cluster, MemberList list, Optional<Fault> failure) {
  private static final MemberList NO_MEMBERS = new MemberList(List.of());

  static NodeResponse of(URI url, HttpResponse<byte[]> response) {
    // Only a running member names its cluster in a header. A suspended one does so in its list.
    Optional<ClusterId> inHeader = Endpoints.clusterOf(response.headers());
    try {
      MemberList list = Responses.bodyOrThrow(MemberList.class, response);
      Optional<ClusterId> inList =
          list.members().stream()
              .flatMap(it -> it.cluster().stream())
              .findFirst()
              .map(ClusterId::parse);
      return new NodeResponse(url, inHeader.or(() -> inList), list, Optional.empty());
    } catch (Fault refusal) {
      return new NodeResponse(url, inHeader, NO_MEMBERS, Optional.of(refusal));
    }
  }

  static NodeResponse failed(URI url, Fault failure) {
    return new NodeResponse(url, Optional.empty(), NO_MEMBERS, Optional.of(failure));
  }

  boolean listsMembers() {
    return cluster.isPresent() && failure.isEmpty();
  }

  /// The URLs of the listed members.
  Stream<URI> memberUrls() {
    return list.members().stream()
        .map(member -> URI.create(url.getScheme() + "://" + member.address()))
        .filter(member -> member.getHost() != null);
  }

  /// [Failures] translates a read that got no response into `NO_LEADER`.
  boolean isUnreachable() {
    return cluster.isEmpty()
        && failure.filter(it -> it.sentinel() == LogError.NO_LEADER).isPresent();
  }

  /// Whether this response is from the address that a member advertises.
  boolean isFrom(MemberReport member) {
    return member.address().equals(url.getAuthority());
  }

  /// The end of this node's log, if it was asked at its advertised address.
  Optional<LogPosition> endOfLog() {
    return list.members().stream().filter(this::isFrom).findFirst().flatMap(MemberReport::last);
  }
}
