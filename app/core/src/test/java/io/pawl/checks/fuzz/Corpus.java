// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.CharMatcher;
import com.google.common.io.Resources;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.util.HexFormat;
import java.util.List;

/// The checked-in inputs. Each target has one text file, with one percent-encoded input per line,
/// so that inputs can be reviewed and annotated. A line that starts with `#` is a comment.
final class Corpus {
  private static final CharMatcher UNESCAPED =
      CharMatcher.inRange('!', '~').and(CharMatcher.noneOf("%+#"));

  private Corpus() {}

  static List<Bytes> of(Target target) throws IOException {
    URL file = Corpus.class.getResource("/fuzz/" + target + ".txt");
    if (file == null) {
      return List.of();
    }
    return Resources.readLines(file, ISO_8859_1).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> Bytes.wrap(URLDecoder.decode(line, ISO_8859_1).getBytes(ISO_8859_1)))
        .toList();
  }

  static String toLine(Bytes input) {
    StringBuilder line = new StringBuilder();
    for (byte b : input.toArray()) {
      if (b == ' ') {
        line.append('+');
      } else if (UNESCAPED.matches((char) b)) {
        line.append((char) b);
      } else {
        line.append('%').append(HexFormat.of().toHexDigits(b));
      }
    }
    return line.toString();
  }
}
