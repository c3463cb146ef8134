// SPDX-License-Identifier: Apache-2.0
/** What the pipeline records about each request. */
@NullMarked
package io.pawl.secrets.server.audit;

import org.jspecify.annotations.NullMarked;
