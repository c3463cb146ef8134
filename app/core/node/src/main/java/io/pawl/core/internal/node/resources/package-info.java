// SPDX-License-Identifier: Apache-2.0
/// What a node keeps open for as long as it runs, and lends to each of its members.
@NullMarked
package io.pawl.core.internal.node.resources;

import org.jspecify.annotations.NullMarked;
