// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.OpaqueBinding;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// KEKs that each violate one rule of [KekContract]. [ContractsTest] runs them.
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

    /// Returns a broken KEK. Equal seeds yield the same key.
    abstract Kek broken(int seed);
  }

  @Breaks("unwrap_returns_the_original_key")
  static final class WrapsZeroes extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        @Override
        public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
          return super.wrap(binding, KekFixtures.dek((byte) 0));
        }
      };
    }
  }

  @Breaks("unwrap_rejects_a_different_binding")
  static final class IgnoresTheBinding extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        @Override
        public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
          return super.wrap(KekFixtures.BINDING, dek);
        }

        @Override
        public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
          return super.unwrap(KekFixtures.BINDING, wrapped);
        }
      };
    }
  }

  @Breaks("unwrap_rejects_a_tampered_key")
  static final class IgnoresExtraBytes extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        @Override
        public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
          Bytes bytes = wrapped.bytes();
          return super.unwrap(
              binding, new WrappedDek(bytes.prefix(Math.min(bytes.length(), KeyWrap.LENGTH))));
        }
      };
    }
  }

  @Breaks("unwrap_rejects_a_key_wrapped_by_another_kek")
  static final class AlsoTriesAnotherKek extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        @Override
        public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
          Optional<SecretBytes> unwrapped = super.unwrap(binding, wrapped);
          return unwrapped.or(() -> new InMemoryKek(1).unwrap(binding, wrapped));
        }
      };
    }
  }

  @Breaks("wrap_never_reuses_a_nonce")
  static final class CountsNoncesFromZero extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        private long counter;

        @Override
        long nextNonce() {
          return counter++;
        }
      };
    }
  }

  @Breaks("the_id_is_stable_and_differs_between_keks")
  static final class HasConstantId extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        @Override
        public String id() {
          return "0".repeat(super.id().length());
        }
      };
    }
  }

  @Breaks("a_closed_kek_rejects_further_use")
  static final class WorksAfterClose extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        @Override
        public void close() {}
      };
    }
  }

  @Breaks("string_representations_contain_no_key_material")
  static final class PrintsWhatItWraps extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        private String last = "";

        @Override
        public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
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

  @Breaks("keys_held_by_the_caller_are_never_modified")
  static final class SharesUnwrappedKeys extends Broken {
    @Override
    Kek broken(int seed) {
      return new InMemoryKek(seed) {
        private final Map<WrappedDek, Optional<SecretBytes>> cache = new ConcurrentHashMap<>();

        @Override
        public Optional<SecretBytes> unwrap(OpaqueBinding binding, WrappedDek wrapped) {
          Optional<SecretBytes> dek = super.unwrap(binding, wrapped);
          return dek.isPresent() ? cache.computeIfAbsent(wrapped, first -> dek) : dek;
        }
      };
    }
  }

  @Breaks("a_kek_is_thread_safe")
  static final class AcceptsOnlyOneThread extends Broken {
    @Override
    Kek broken(int seed) {
      Thread opener = Thread.currentThread();
      return new InMemoryKek(seed) {
        @Override
        public WrappedDek wrap(OpaqueBinding binding, SecretBytes dek) {
          checkState(Thread.currentThread().equals(opener), "Called from the wrong thread.");
          return super.wrap(binding, dek);
        }
      };
    }
  }
}
