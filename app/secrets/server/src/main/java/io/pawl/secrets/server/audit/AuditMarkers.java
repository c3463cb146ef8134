// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.audit;

import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** Markers for audit records that fall back to the server log. They bypass its rate limit. */
public final class AuditMarkers {
  /** The record of an operator's request. */
  public static final Marker OPERATOR = MarkerFactory.getMarker("OPERATOR_AUDIT");

  /** Anyone else's record. A client can flood these, so they may fill only half of the queue. */
  public static final Marker CLIENT = MarkerFactory.getMarker("CLIENT_AUDIT");

  private AuditMarkers() {}
}
