// SPDX-License-Identifier: Apache-2.0
/// The routes that members call on each other, and those that operators call. A route parses a
/// request and does its work. The listener provides the transport, the access control and the
/// threads.
@NullMarked
package io.pawl.core.internal.node.routes;

import org.jspecify.annotations.NullMarked;
