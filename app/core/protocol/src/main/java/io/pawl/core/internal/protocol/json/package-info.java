// SPDX-License-Identifier: Apache-2.0
/// JSON binding for HTTP messages and for the records of applications. Start with
/// [io.pawl.core.internal.protocol.json.Json].
@NullMarked
package io.pawl.core.internal.protocol.json;

import org.jspecify.annotations.NullMarked;
