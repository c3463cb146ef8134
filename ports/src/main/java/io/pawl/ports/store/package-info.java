// SPDX-License-Identifier: Apache-2.0
/** The port that a storage engine implements: {@link io.pawl.ports.store.WriterRegistryStore}. */
@NullMarked
package io.pawl.ports.store;

import org.jspecify.annotations.NullMarked;
