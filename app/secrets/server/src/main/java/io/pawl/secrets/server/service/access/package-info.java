// SPDX-License-Identifier: Apache-2.0
/** The use cases for tokens, policies and mounts. */
@NullMarked
package io.pawl.secrets.server.service.access;

import org.jspecify.annotations.NullMarked;
