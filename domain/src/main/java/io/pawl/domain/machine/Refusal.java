// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Longs;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.stream.Stream;

/**
 * A refusal as the state stores it: a code and its arguments.
 *
 * <p>An argument is either a number or a name taken from the refused command, so the state digest
 * cannot depend on the wording of a message.
 */
public final class Refusal implements StoredResult {
  private final RefusalCode code;
  private final List<String> names;
  private final List<Long> numbers;

  private Refusal(RefusalCode code, List<String> names, List<Long> numbers) {
    checkArgument(
        names.size() == code.format().layout().names().size()
            && numbers.size() == code.format().layout().numbers().size(),
        "Wrong number of arguments for %s.",
        code);
    this.code = code;
    this.names = names;
    this.numbers = List.copyOf(numbers);
  }

  public static Refusal of(RefusalCode code, long... numbers) {
    return new Refusal(code, List.of(), Longs.asList(numbers));
  }

  public static Refusal named(RefusalCode code, String name, long... numbers) {
    return new Refusal(code, List.of(name), Longs.asList(numbers));
  }

  static Refusal read(ByteReader in, Stream<? extends RefusalCode> known) {
    int stored = in.u16("code");
    RefusalCode code =
        known
            .filter(candidate -> candidate.format().layout().code() == stored)
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("Unknown refusal code " + stored + "."));
    return new Refusal(
        code,
        in.list(code.format().layout().names().size(), each -> each.string("name")),
        in.list(code.format().layout().numbers().size(), each -> each.u64("number")));
  }

  /**
   * Throws unless this refusal's code is among the declared ones. Once stored, an undeclared
   * refusal could not be decoded, or would be mistaken for another with the same code.
   */
  public void checkDeclaredIn(Stream<RefusalCode> declared) {
    checkArgument(
        declared.map(RefusalCode::format).anyMatch(code.format()::equals),
        "Unknown refusal code %s. Declare it in a slice, with Schema.refusals().",
        code.format().layout().code());
  }

  @Override
  public Bytes encode() {
    ByteWriter out = new ByteWriter().u8(2).u16(code.format().layout().code());
    names.forEach(out::string);
    numbers.forEach(out::u64);
    return out.toBytes();
  }

  @Override
  public Result toResult() {
    Object[] arguments = Stream.concat(names.stream(), numbers.stream()).toArray();
    return new Result.Refused(code.format().sentinel(), code.format().message(arguments));
  }
}
