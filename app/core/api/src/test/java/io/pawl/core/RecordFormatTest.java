// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Every release must write and read the golden files of the record codec. Never edit them.
final class RecordFormatTest {
  enum Status {
    OPEN,
    ON_HOLD
  }

  record Numbers(
      boolean flag,
      byte tiny,
      short small,
      int count,
      Long large,
      float ratio,
      List<Double> doubles,
      BigDecimal price,
      BigInteger huge) {}

  @SuppressWarnings("ArrayRecordComponent")
  record Texts(String text, char letter, UUID id, URI homePageURL, byte[] bytes, Status default_) {}

  record Times(
      Instant instant,
      LocalDate date,
      LocalTime time,
      LocalDateTime local,
      OffsetDateTime offset,
      OffsetTime offsetTime,
      ZonedDateTime zoned,
      ZoneId zone,
      YearMonth month,
      Duration duration,
      Period period) {}

  record Tree(Optional<String> label, Set<Status> states, Map<Integer, List<Tree>> children) {}

  @Test
  void numbers() throws Exception {
    List<Double> doubles =
        List.of(1.5, 1e100, -0.0, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);

    assertGolden(
        "numbers.json",
        Numbers.class,
        new Numbers(
            true,
            Byte.MIN_VALUE,
            Short.MAX_VALUE,
            7,
            Long.MIN_VALUE,
            0.1f,
            doubles,
            new BigDecimal("19.90"),
            BigInteger.TEN.pow(20)));
  }

  @Test
  void texts() throws Exception {
    assertGolden(
        "texts.json",
        Texts.class,
        new Texts(
            "\"é\"\\\n\u001f😀",
            'x',
            new UUID(1, -1),
            URI.create("https://example.com/a%20b"),
            new byte[] {0, 1, -1},
            Status.ON_HOLD));
  }

  @Test
  void times() throws Exception {
    ZonedDateTime time = ZonedDateTime.of(2030, 1, 2, 3, 4, 5, 6, ZoneId.of("Europe/Paris"));

    assertGolden(
        "times.json",
        Times.class,
        new Times(
            time.toInstant(),
            time.toLocalDate(),
            time.toLocalTime(),
            time.toLocalDateTime(),
            time.toOffsetDateTime(),
            time.toOffsetDateTime().toOffsetTime(),
            time,
            time.getZone(),
            YearMonth.from(time),
            Duration.ofMinutes(90),
            Period.of(1, 2, 3)));
  }

  @Test
  void nested_records_and_collections() throws Exception {
    Tree leaf = new Tree(Optional.empty(), Set.of(), Map.of());

    assertGolden(
        "tree.json",
        Tree.class,
        new Tree(
            Optional.of("root"),
            ImmutableSet.of(Status.ON_HOLD, Status.OPEN),
            ImmutableMap.of(10, List.of(leaf), 2, List.of())));
  }

  static String golden(String file) throws IOException {
    return Files.readString(Path.of("src/test/golden/records", file)).strip();
  }

  private static <T extends Record> void assertGolden(String file, Class<T> type, T value)
      throws Exception {
    Codec<T> codec = Codec.record(type);

    assertThat(codec.encode(value)).asString(UTF_8).isEqualTo(golden(file));
    assertThat(codec.decode(golden(file).getBytes(UTF_8)))
        .usingRecursiveComparison()
        .withEqualsForType(Double::equals, Double.class)
        .isEqualTo(value);
  }
}
