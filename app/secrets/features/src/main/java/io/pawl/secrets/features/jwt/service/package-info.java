// SPDX-License-Identifier: Apache-2.0
/** The use cases of the JWT login method. */
@NullMarked
package io.pawl.secrets.features.jwt.service;

import org.jspecify.annotations.NullMarked;
