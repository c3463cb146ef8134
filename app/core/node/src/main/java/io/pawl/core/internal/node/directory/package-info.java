// SPDX-License-Identifier: Apache-2.0
/// The files in a node's data directory, and which of them Pawl owns.
@NullMarked
package io.pawl.core.internal.node.directory;

import org.jspecify.annotations.NullMarked;
