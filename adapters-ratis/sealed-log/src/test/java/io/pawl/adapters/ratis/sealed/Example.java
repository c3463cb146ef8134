// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import io.pawl.adapters.ratis.sealed.SealedLog.Mode;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.apache.ratis.examples.arithmetic.ArithmeticStateMachine;
import org.apache.ratis.examples.arithmetic.expression.BinaryExpression;
import org.apache.ratis.examples.arithmetic.expression.DoubleValue;
import org.apache.ratis.examples.arithmetic.expression.Expression;
import org.apache.ratis.examples.arithmetic.expression.Variable;
import org.apache.ratis.examples.counter.CounterCommand;
import org.apache.ratis.examples.counter.server.CounterStateMachine;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;

/** Ratis' example applications. Both are used to count their writes. */
enum Example {
  COUNTER {
    @Override
    StateMachine stock() {
      return new CounterStateMachine();
    }

    @Override
    StateMachine sealed(KekCipher cipher, Mode mode) {
      return new SealedCounter(cipher, mode);
    }

    @Override
    Message write(int number) {
      return CounterCommand.INCREMENT.getMessage();
    }

    @Override
    int count(StateMachine member) {
      Message reply = member.query(CounterCommand.GET.getMessage()).join();
      return reply.getContent().asReadOnlyByteBuffer().getInt();
    }

    @Override
    String logMarker() {
      return "INCREMENT";
    }

    /** The snapshot has no text, so this is the start of a serialized int. */
    @Override
    String snapshotMarker() {
      return new String(HexFormat.of().parseHex("aced00057704"), StandardCharsets.ISO_8859_1);
    }
  },

  ARITHMETIC {
    @Override
    StateMachine stock() {
      return new ArithmeticStateMachine();
    }

    @Override
    StateMachine sealed(KekCipher cipher, Mode mode) {
      return new SealedCalculator(cipher, mode);
    }

    @Override
    Message write(int number) {
      Variable count = new Variable(VARIABLE);
      Expression one = new DoubleValue(1);
      return count.assign(number == 1 ? one : BinaryExpression.Op.ADD.apply(count, one));
    }

    @Override
    int count(StateMachine member) {
      Message reply = member.query(Expression.Utils.toMessage(new Variable(VARIABLE))).join();
      Expression value = Expression.Utils.bytes2Expression(reply.getContent().toByteArray(), 0);
      return value.evaluate(Map.of()).intValue();
    }

    @Override
    String logMarker() {
      return VARIABLE;
    }

    @Override
    String snapshotMarker() {
      return VARIABLE;
    }
  };

  private static final String VARIABLE = "anUnmistakableVariable";

  /** Returns the state machine as Ratis ships it. */
  abstract StateMachine stock();

  abstract StateMachine sealed(KekCipher cipher, Mode mode);

  /** Returns a write that adds one to the count. The first has the number 1. */
  abstract Message write(int number);

  abstract int count(StateMachine member);

  /** Returns a string that every plaintext entry contains. */
  abstract String logMarker();

  /** Returns a string that every plaintext snapshot contains. */
  abstract String snapshotMarker();

  /** Reads a field of the superclass. The examples do not expose their state to subclasses. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  static <T> T privateField(StateMachine subclass, String name) {
    try {
      Field field = subclass.getClass().getSuperclass().getDeclaredField(name);
      field.setAccessible(true);
      return (T) field.get(subclass);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("The example has no field named " + name + ".", e);
    }
  }

  /** Tells Ratis about a new snapshot, and returns its index. */
  static long publish(SimpleStateMachineStorage storage, Path file, TermIndex position) {
    FileInfo info = new FileInfo(file, MD5FileUtil.computeAndSaveMd5ForFile(file.toFile()));
    return storage.updateLatestSnapshot(new SingleFileSnapshotInfo(info, position)).getIndex();
  }
}
