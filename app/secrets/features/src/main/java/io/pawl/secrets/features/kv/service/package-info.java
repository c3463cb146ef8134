// SPDX-License-Identifier: Apache-2.0
/**
 * The use cases for values. Plaintext ends here: it is encrypted before it reaches the log. Start
 * at {@link io.pawl.secrets.features.kv.service.ValueWrites}.
 */
@NullMarked
package io.pawl.secrets.features.kv.service;

import org.jspecify.annotations.NullMarked;
