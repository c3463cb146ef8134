// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.Bytes;

/**
 * An envelope and its <em>context</em>: the associated data, such as a row's key, that must be
 * supplied to decrypt it.
 *
 * @param description tells an operator what the envelope encrypts
 */
public record BoundEnvelope(String description, Bytes envelope, Bytes context) {}
