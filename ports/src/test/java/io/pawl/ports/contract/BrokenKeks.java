// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.contract;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Kek;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** KEKs that each violate one rule of {@link KekContract}. {@link ContractsTest} runs them. */
final class BrokenKeks {
  private BrokenKeks() {}

  abstract static class Broken implements KekContract {
    @Override
    public final Kek open() {
      return broken(1);
    }

    @Override
    public final Kek openAnother() {
      return broken(2);
    }

    /** Returns a broken KEK. Equal seeds yield the same key. */
    abstract Kek broken(int number);
  }

  @Breaks("a_wrapped_key_unwraps_to_itself")
  static final class WrapsZeroes extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        @Override
        public WrappedDek wrap(KeyBinding binding, SecretBytes dek) {
          return super.wrap(binding, KekSample.dek((byte) 0));
        }
      };
    }
  }

  @Breaks("a_wrapped_key_does_not_unwrap_under_another_binding")
  static final class IgnoresTheBinding extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        @Override
        public WrappedDek wrap(KeyBinding binding, SecretBytes dek) {
          return super.wrap(KekSample.BINDING, dek);
        }

        @Override
        public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
          return super.unwrap(KekSample.BINDING, wrapped);
        }
      };
    }
  }

  @Breaks("a_changed_key_does_not_unwrap")
  static final class IgnoresExtraBytes extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        @Override
        public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
          Bytes bytes = wrapped.bytes();
          return super.unwrap(
              binding, new WrappedDek(bytes.prefix(Math.min(bytes.length(), KeyWrap.LENGTH))));
        }
      };
    }
  }

  @Breaks("another_kek_cannot_unwrap_a_key")
  static final class AlsoTriesAnotherKek extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        @Override
        public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
          Optional<SecretBytes> unwrapped = super.unwrap(binding, wrapped);
          return unwrapped.or(() -> new InMemoryKek(1).unwrap(binding, wrapped));
        }
      };
    }
  }

  @Breaks("no_two_wrapped_keys_share_a_nonce")
  static final class CountsNoncesFromZero extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        private long wrapped;

        @Override
        long nextNonce() {
          return wrapped++;
        }
      };
    }
  }

  @Breaks("an_id_belongs_to_one_kek")
  static final class HasTheIdOfAnother extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        @Override
        public String id() {
          return "0".repeat(super.id().length());
        }
      };
    }
  }

  @Breaks("a_closed_kek_refuses_every_call")
  static final class WorksAfterClose extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        @Override
        public void close() {}
      };
    }
  }

  @Breaks("no_text_contains_bytes_of_a_key")
  static final class PrintsWhatItWraps extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        private String last = "";

        @Override
        public WrappedDek wrap(KeyBinding binding, SecretBytes dek) {
          last = HexFormat.of().formatHex(dek.toArray(SecretAccess.granted()));
          return super.wrap(binding, dek);
        }

        @Override
        public String toString() {
          return "wrapped " + last;
        }
      };
    }
  }

  @Breaks("the_caller_owns_the_keys_that_it_gets")
  static final class SharesUnwrappedKeys extends Broken {
    @Override
    Kek broken(int number) {
      return new InMemoryKek(number) {
        private final Map<WrappedDek, Optional<SecretBytes>> known = new ConcurrentHashMap<>();

        @Override
        public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
          Optional<SecretBytes> dek = super.unwrap(binding, wrapped);
          return dek.isPresent() ? known.computeIfAbsent(wrapped, first -> dek) : dek;
        }
      };
    }
  }

  @Breaks("any_thread_may_use_a_kek")
  static final class AcceptsOnlyOneThread extends Broken {
    @Override
    Kek broken(int number) {
      Thread opener = Thread.currentThread();
      return new InMemoryKek(number) {
        @Override
        public WrappedDek wrap(KeyBinding binding, SecretBytes dek) {
          checkState(Thread.currentThread().equals(opener), "Called from the wrong thread.");
          return super.wrap(binding, dek);
        }
      };
    }
  }
}
