// SPDX-License-Identifier: Apache-2.0
/**
 * How a slice counts and re-encrypts its envelopes, so that an old storage key can be retired
 * without losing data. Start at {@link io.pawl.domain.reencryption.EnvelopeOwner}.
 */
@Internal
@NullMarked
package io.pawl.domain.reencryption;

import io.pawl.domain.visibility.Internal;
import org.jspecify.annotations.NullMarked;
