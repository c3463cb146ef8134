// SPDX-License-Identifier: Apache-2.0
/// A storage engine backed by RocksDB. Start with [io.pawl.adapters.rocksdb.RocksStore].
@Internal
@NullMarked
package io.pawl.adapters.rocksdb;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
