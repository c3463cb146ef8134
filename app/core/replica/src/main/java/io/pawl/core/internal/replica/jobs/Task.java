// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import java.time.Duration;

/// Work that must be started periodically, on a thread that may block.
public record Task(Duration interval, Runnable action) {}
