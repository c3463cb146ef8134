// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import io.pawl.domain.wire.Bytes;

/** An envelope, and the version of the transit key that it is encrypted under. */
public record Ciphertext(long version, Bytes envelope) {}
