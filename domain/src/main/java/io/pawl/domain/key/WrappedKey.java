// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.key;

/// A wrapped key and its id, as they appear in a command.
public record WrappedKey(DekId id, WrappedDek wrapped) {}
