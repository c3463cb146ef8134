// SPDX-License-Identifier: Apache-2.0
/** The use cases of groups. */
@NullMarked
package io.pawl.secrets.features.groups.service;

import org.jspecify.annotations.NullMarked;
