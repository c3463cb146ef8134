// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.service;

import com.google.common.base.Utf8;
import io.pawl.secrets.features.kv.state.ChangedValue;

/** A change, and the revision that made it. */
public record FeedEvent(long revision, ChangedValue value) {
  private static final int OVERHEAD = 80;

  /** Ends with a slash, so that one prefix can select a value and the directory of its name. */
  String key() {
    return key(value.name().mount(), value.name().value() + "/");
  }

  /** Roughly what it takes to send, in bytes. */
  int size() {
    return OVERHEAD + Utf8.encodedLength(value.name().value());
  }

  /** The key by which the hub matches a change in any mount against the feeds' prefixes. */
  static String key(long mount, String name) {
    return mount + ":" + name;
  }
}
