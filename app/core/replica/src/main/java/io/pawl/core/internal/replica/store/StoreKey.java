// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import io.pawl.domain.key.WrappedDek;

/** The key of one store, both ready for use and in the form that is stored. */
record StoreKey(RowCipher cipher, WrappedDek wrapped) {}
