// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.domain.fault.LogError;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.util.HashMap;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.ProtoUtils;

/**
 * Restricts what Ratis deserializes, because it reads a peer's exceptions unchecked. Only the
 * JVM-wide filter reaches Ratis' streams, so this one leaves all others alone.
 */
final class SerialFilter {
  private SerialFilter() {}

  /** Installs the filter unless the process has one, and tests whichever is in effect. */
  static synchronized void install(String pattern) {
    if (ObjectInputFilter.Config.getSerialFilter() == null) {
      ObjectInputFilter filter = ObjectInputFilter.Config.createFilter(pattern);
      ObjectInputFilter.Config.setSerialFilter(
          input ->
              isRatisReading() ? filter.checkInput(input) : ObjectInputFilter.Status.UNDECIDED);
    }
    if (!accepts(new IOException()) || accepts(new HashMap<>()) || accepts(LogError.LOG_FAILED)) {
      throw LogError.LOG_UNSUPPORTED.fault(
          "This JVM's deserialization filter must let Ratis read exceptions, and nothing else."
              + " Remove it, or use -Djdk.serialFilter='%s'.",
          pattern);
    }
  }

  private static boolean isRatisReading() {
    String reader = IOUtils.class.getName();
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(reader)));
  }

  private static boolean accepts(Object probe) {
    try {
      return ProtoUtils.toObject(ProtoUtils.writeObject2ByteString(probe)) != null;
    } catch (IllegalStateException rejected) {
      return false;
    }
  }
}
