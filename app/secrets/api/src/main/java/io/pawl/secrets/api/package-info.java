// SPDX-License-Identifier: Apache-2.0
/** The bodies of the native API, which the server and the client share. */
@NullMarked
package io.pawl.secrets.api;

import org.jspecify.annotations.NullMarked;
