// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of any request to the API. */
public enum ApiError implements Sentinel {
  CLIENT_DISCONNECTED(
      Kind.ENVIRONMENT,
      "The client disconnected before its request was served.",
      "The request had no effect. If the client timed out, raise its timeout."),
  ORIGIN_REFUSED(
      Kind.FORBIDDEN,
      "The request appears to be a cross-site request from a browser.",
      "Address the node as localhost, by its IP address or by its advertised host, and do not send"
          + " a cross-origin Origin header."),
  AUDIT_FAILED(
      Kind.NOT_SERVING,
      "The audit log cannot be written.",
      "Use another member. This one accepts only revocations until it can write its audit log."
          + " Check that file and the free space on its disk."),
  AUDIT_THROTTLED(
      Kind.OVERLOADED,
      "The principal has used up its share of the audit log.",
      "Send fewer requests, or give each application its own principal. An operator can raise"
          + " --audit-log-size."),
  METHOD_UNKNOWN(
      Kind.UNSUPPORTED, "The path does not support this HTTP method.", "Use a supported method."),
  VALUE_TOO_LARGE(
      Kind.REQUEST_TOO_LARGE,
      "The value is too large.",
      "Keep values within 1 MiB. `pawl encrypt` encrypts files of any size."),
  DIRECTORY_TOO_LARGE(
      Kind.RESULT_TOO_LARGE,
      "The directory is too large to list in one response.",
      "Use `pawl list`, `pawl token list` or the native API, which are paginated."),
  NAME_MALFORMED(
      Kind.INVALID,
      "The name is invalid.",
      "After the mount, use 1 to 512 bytes of UTF-8 without control characters."),
  NOT_AUTHENTICATED(
      Kind.UNAUTHENTICATED,
      "The client or the node could not be authenticated.",
      "Send a token, or use valid certificates from the same CA with the principal as the common"
          + " name. Inspect one with `openssl x509 -noout -subject -issuer -dates -in FILE`.");

  private final Definition definition;

  ApiError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
