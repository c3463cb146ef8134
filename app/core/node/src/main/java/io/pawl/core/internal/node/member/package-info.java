// SPDX-License-Identifier: Apache-2.0
/// Builds and runs a member: a replica on the real store, log and network. A node builds it again
/// after each repair. Start at `MemberStartup`.
@NullMarked
package io.pawl.core.internal.node.member;

import org.jspecify.annotations.NullMarked;
