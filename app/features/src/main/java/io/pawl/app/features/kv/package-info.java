// SPDX-License-Identifier: Apache-2.0
/** The KV engine. */
@NullMarked
package io.pawl.app.features.kv;

import org.jspecify.annotations.NullMarked;
