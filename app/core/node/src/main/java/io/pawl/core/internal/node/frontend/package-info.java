// SPDX-License-Identifier: Apache-2.0
/** For an application that serves a node's HTTP address itself, as the secret store does. */
@NullMarked
package io.pawl.core.internal.node.frontend;

import org.jspecify.annotations.NullMarked;
