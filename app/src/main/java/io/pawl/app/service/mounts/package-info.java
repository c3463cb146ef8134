// SPDX-License-Identifier: Apache-2.0
/** Use cases for mounts: secrets engines and login methods. */
@NullMarked
package io.pawl.app.service.mounts;

import org.jspecify.annotations.NullMarked;
