// SPDX-License-Identifier: Apache-2.0
/** The KV engine. */
@NullMarked
package io.pawl.secrets.features.kv;

import org.jspecify.annotations.NullMarked;
