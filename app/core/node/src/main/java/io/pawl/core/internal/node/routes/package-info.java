// SPDX-License-Identifier: Apache-2.0
/**
 * The routes that members call on each other, and those that operators call. Every listener serves
 * these same definitions, and adds only its transport and its access control. The listener also
 * decides on which threads a step that blocks runs.
 */
@NullMarked
package io.pawl.core.internal.node.routes;

import org.jspecify.annotations.NullMarked;
