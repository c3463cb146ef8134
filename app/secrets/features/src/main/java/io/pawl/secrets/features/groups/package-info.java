// SPDX-License-Identifier: Apache-2.0
/** External groups, which map the groups of an identity provider to policies. */
@NullMarked
package io.pawl.secrets.features.groups;

import org.jspecify.annotations.NullMarked;
