// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Longs;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * A refusal as the state stores it: a code and its arguments.
 *
 * <p>No factory accepts a {@code String}. An argument is either a number or a name taken from the
 * refused command, so the state digest cannot depend on the wording of a message.
 */
final class Refusal implements StoredResult {
  private final RefusalCode code;
  private final List<String> names;
  private final List<Long> numbers;

  private Refusal(RefusalCode code, List<String> names, List<Long> numbers) {
    checkArgument(
        names.size() == code.nameCount() && numbers.size() == code.numberCount(),
        "Wrong number of arguments for %s.",
        code);
    this.code = code;
    this.names = names;
    this.numbers = List.copyOf(numbers);
  }

  static Refusal of(RefusalCode code, long... numbers) {
    return new Refusal(code, List.of(), Longs.asList(numbers));
  }

  static Refusal of(RefusalCode code, ValueName name, long... numbers) {
    return new Refusal(code, List.of(name.value()), Longs.asList(numbers));
  }

  static Refusal of(RefusalCode code, Mount mount) {
    return new Refusal(code, List.of(mount.path()), List.of());
  }

  static Refusal read(ByteReader in) {
    RefusalCode code = RefusalCode.of(in.u16("code"));
    return new Refusal(
        code,
        in.list(code.nameCount(), each -> each.string("name")),
        in.list(code.numberCount(), each -> each.u64("number")));
  }

  ByteWriter writeTo(ByteWriter out) {
    out.u16(code.code());
    names.forEach(out::string);
    numbers.forEach(out::u64);
    return out;
  }

  @Override
  public Result toResult() {
    Object[] arguments = Stream.concat(names.stream(), numbers.stream()).toArray();
    return new Result.Refused(code.sentinel(), code.message(arguments));
  }
}
