// SPDX-License-Identifier: Apache-2.0
/// The routes that members call on each other, and those that operators call. A route parses a
/// request and does its work. The transport, the access control and the threads are those of the
/// listener.
@NullMarked
package io.pawl.core.internal.node.routes;

import org.jspecify.annotations.NullMarked;
