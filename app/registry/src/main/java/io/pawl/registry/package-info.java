// SPDX-License-Identifier: Apache-2.0
/// The writer registry by itself: three members on Ratis grant epochs, and writers encrypt with the
/// nonces of those epochs. These six methods are the path of a registration, and the rest of their
/// files can wait:
///
/// ```
/// Writer.start                 requests an epoch
/// RegistryMember.register      proposes the request to the Raft log
/// RegistryApplier.apply        receives it from the log, on every member
/// WriterRegistry.decide        decides it, in the domain
/// WriterRegistryStore.commit   is the port that takes the writer's row
/// RocksStore.commit            writes the row, as MvStore.commit does on the other engine
/// ```
///
/// This is a program to study, and has no API. It has no transactions, key rotation, TLS or repair,
/// does not authenticate its stores, and keeps its key unencrypted beside them. It listens only on
/// loopback, where it trusts every process. The library in `app/core` adds what is missing.
@Internal
@NullMarked
package io.pawl.registry;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
