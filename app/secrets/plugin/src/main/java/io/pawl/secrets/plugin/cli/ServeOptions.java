// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import com.google.common.base.Ascii;
import io.pawl.app.cli.command.TimeArguments;
import io.pawl.domain.key.DatabaseId;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses and lists the values of the options of {@link ServeCommand}. */
final class ServeOptions {
  private ServeOptions() {}

  /** Parses a number of bytes with an optional binary unit, such as {@code 2g}. */
  static final class Size implements ITypeConverter<Long> {
    @Override
    public Long convert(String size) {
      if (!size.matches("\\d{1,15}[kmgtKMGT]?")) {
        throw new TypeConversionException(
            "'%s' is not a size. Examples: 500m, 2g.".formatted(size));
      }
      int unit = 1 + "kmgt".indexOf(Ascii.toLowerCase(size.charAt(size.length() - 1)));
      return Long.parseLong(unit == 0 ? size : size.substring(0, size.length() - 1)) << (10 * unit);
    }
  }

  /** Parses a database ID. */
  static final class Id implements ITypeConverter<DatabaseId> {
    @Override
    public DatabaseId convert(String text) {
      try {
        return DatabaseId.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  /** Parses a positive integer. */
  static final class Positive implements ITypeConverter<Long> {
    @Override
    public Long convert(String number) {
      if (!number.matches("[1-9]\\d{0,17}")) {
        throw new TypeConversionException("'%s' is not a positive integer.".formatted(number));
      }
      return Long.valueOf(number);
    }
  }

  /** Parses a duration that may be zero. */
  static final class Delay implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      try {
        return text.equals("0s") ? Duration.ZERO : TimeArguments.parseDuration(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(
            "'%s' is not a duration. Examples: 0s, 5s.".formatted(text));
      }
    }
  }
}
