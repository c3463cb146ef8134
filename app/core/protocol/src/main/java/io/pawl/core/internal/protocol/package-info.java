// SPDX-License-Identifier: Apache-2.0
/// The bodies of the HTTP requests that a node serves to other members and to operators.
@NullMarked
package io.pawl.core.internal.protocol;

import org.jspecify.annotations.NullMarked;
