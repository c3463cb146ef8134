// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A line of {@code routes.txt}, which explains the columns. */
record RouteExpectation(
    String route,
    String audience,
    String audit,
    String operation,
    String result,
    String target,
    String body) {

  static Stream<RouteExpectation> all() throws IOException {
    return Resources.readLines(Resources.getResource("routes.txt"), UTF_8).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(RouteExpectation::parse);
  }

  private static RouteExpectation parse(String line) {
    List<String> columns = Splitter.on('|').trimResults().splitToList(line);
    return new RouteExpectation(
        columns.get(0),
        columns.get(1),
        columns.get(2),
        columns.get(3),
        columns.get(4),
        columns.get(5),
        columns.get(6));
  }

  String method() {
    return route.substring(0, route.indexOf(' '));
  }
}
