// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.domain.machine.RequestId;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * What the pipeline knows about a request before it is parsed.
 *
 * @param line the method and the path, for the audit log
 * @param idempotencyKey identifies a write across the client's retries, see {@link RequestId}
 * @param length of the body, in bytes
 * @param executor runs the steps of the request. They must not wait for a network, a KEK or a sync
 * @param lease the request's memory, which the HTTP server releases
 */
public record Request(
    Caller caller,
    String line,
    Optional<String> idempotencyKey,
    int length,
    Executor executor,
    Lease lease) {}
