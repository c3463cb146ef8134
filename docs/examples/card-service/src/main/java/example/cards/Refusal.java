// SPDX-License-Identifier: Apache-2.0
package example.cards;

/// Rejects a request, and rolls back its transaction. Its message never quotes the request.
final class Refusal extends RuntimeException {
  enum Reason {
    INVALID,
    NOT_FOUND,
    CONFLICT
  }

  private final Reason reason;

  Refusal(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  static void require(boolean condition, Reason reason, String message) {
    if (!condition) {
      throw new Refusal(reason, message);
    }
  }

  Reason reason() {
    return reason;
  }
}
