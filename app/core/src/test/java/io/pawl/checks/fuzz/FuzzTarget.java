// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.util.List;

/// Feeds arbitrary bytes to code that reads untrusted input, and checks what it does with them.
public interface FuzzTarget {
  /// Valid inputs. The real encoders produce them, so they follow changes to the formats.
  List<Bytes> seeds() throws IOException;

  /// Throws if the input reveals a bug. The outcome must not depend on earlier inputs.
  void test(Bytes input) throws IOException;
}
