// SPDX-License-Identifier: Apache-2.0
/** What the use cases of the server and of the features have in common. */
@NullMarked
package io.pawl.secrets.server.service;

import org.jspecify.annotations.NullMarked;
