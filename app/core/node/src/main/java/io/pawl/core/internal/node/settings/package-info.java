// SPDX-License-Identifier: Apache-2.0
/// The configuration of a node.
@NullMarked
package io.pawl.core.internal.node.settings;

import org.jspecify.annotations.NullMarked;
