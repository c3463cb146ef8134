// SPDX-License-Identifier: Apache-2.0
/// Writes the files of a new cluster's first member: an empty one, or one with the state of a
/// backup or of a stopped member.
@NullMarked
package io.pawl.core.internal.node.creation;

import org.jspecify.annotations.NullMarked;
