// SPDX-License-Identifier: Apache-2.0
/** Tests of the pipeline on a lagging member. */
@NullMarked
package io.pawl.app.server.pipeline;

import org.jspecify.annotations.NullMarked;
