// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A version of Ratis that appends entries differently gets an exception rather than plaintext. */
final class AppendHookTest {

  @ParameterizedTest
  @CsvSource({
    "initLogEntry, makeLogEntry",
    "preAppendTransaction, preCommitTransaction",
    "startTransaction, beginTransaction"
  })
  void a_sealed_log_does_not_start_if_ratis_renames_a_method(String from, String to)
      throws ReflectiveOperationException {
    Class<?> isolated = new RenamingLoader(from, to).loadClass(Startup.class.getName());
    Runnable startup = isolated.asSubclass(Runnable.class).getConstructor().newInstance();

    assertThatIllegalStateException().isThrownBy(startup::run).withMessageContainingAll(from, to);
  }

  @Test
  void the_log_cannot_read_the_plaintext_from_the_transaction() throws IOException {
    AppendHook hook = new AppendHook(new BaseStateMachine(), UnaryOperator.identity());
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
            .build();
    TransactionContext transaction =
        TransactionContext.newBuilder()
            .setStateMachine(hook)
            .setLogEntry(entry)
            .build()
            .preAppendTransaction();

    assertThatThrownBy(transaction::getLogEntry).hasMessageContaining("could expose plaintext");
  }

  /** Public, because it is instantiated across class loaders. */
  public static final class Startup implements Runnable {
    @Override
    public void run() {
      KekCipher cipher = new KekCipher(new InMemoryKek(1));
      var unused = SealedLog.of(new BaseStateMachine(), cipher, SealedLog.Mode.SEALING);
    }
  }

  /**
   * Reloads this module against a copy of Ratis' state machine API with one method renamed. The two
   * names must have the same length to keep the class files valid.
   */
  private static final class RenamingLoader extends ClassLoader {
    private final String from;
    private final String to;

    RenamingLoader(String from, String to) {
      super(AppendHookTest.class.getClassLoader());
      this.from = from;
      this.to = to;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      boolean isRatisApi = name.startsWith("org.apache.ratis.statemachine.");
      if (!isRatisApi && !name.startsWith("io.pawl.adapters.ratis.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      try {
        String classFile =
            Resources.toString(
                requireNonNull(getResource(name.replace('.', '/') + ".class")), ISO_8859_1);
        byte[] bytes = (isRatisApi ? classFile.replace(from, to) : classFile).getBytes(ISO_8859_1);
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
