// SPDX-License-Identifier: Apache-2.0
/** Tests the client against scripted members. */
@NullMarked
package io.pawl.secrets.client;

import org.jspecify.annotations.NullMarked;
