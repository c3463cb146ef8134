// SPDX-License-Identifier: Apache-2.0
/// The leader's jobs, and what periodic and asynchronous work has in common.
@NullMarked
package io.pawl.core.internal.replica.jobs;

import org.jspecify.annotations.NullMarked;
