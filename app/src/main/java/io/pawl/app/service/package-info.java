// SPDX-License-Identifier: Apache-2.0
/** The use cases. Each is an {@link io.pawl.app.pipeline.Operation} that the pipeline runs. */
@NullMarked
package io.pawl.app.service;

import org.jspecify.annotations.NullMarked;
