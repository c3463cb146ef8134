// SPDX-License-Identifier: Apache-2.0
/**
 * The path that every request takes: authentication, authorization, auditing, retries and metrics.
 * Start at {@link io.pawl.secrets.server.pipeline.Pipeline}.
 */
@NullMarked
package io.pawl.secrets.server.pipeline;

import org.jspecify.annotations.NullMarked;
