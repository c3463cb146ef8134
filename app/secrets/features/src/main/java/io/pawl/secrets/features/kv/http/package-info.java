// SPDX-License-Identifier: Apache-2.0
/** The routes of the KV engine. */
@NullMarked
package io.pawl.secrets.features.kv.http;

import org.jspecify.annotations.NullMarked;
