// SPDX-License-Identifier: Apache-2.0
/// Runs work of several steps, on the threads that its caller provides.
@NullMarked
package io.pawl.core.internal.replica.jobs;

import org.jspecify.annotations.NullMarked;
