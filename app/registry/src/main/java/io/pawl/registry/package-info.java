// SPDX-License-Identifier: Apache-2.0
/**
 * The writer registry by itself: three members on Ratis grant epochs, and writers encrypt with the
 * nonces of those epochs. Follow a registration in this order:
 *
 * <pre>
 * Writer              requests an epoch
 * RegistryMember      proposes the request to the Raft log
 * RegistryApplier     receives it from the log, on every member
 * WriterRegistry      decides, in the domain
 * WriterRegistryStore stores the row, in RocksDB or MVStore
 * </pre>
 *
 * <p>This is a program to study, and has no API. It has no transactions, key rotation, TLS or
 * repair, does not authenticate its stores, and keeps its key unencrypted beside them. It listens
 * only on loopback, where it trusts every process. The library in {@code app/core} adds what is
 * missing.
 */
@Internal
@NullMarked
package io.pawl.registry;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
