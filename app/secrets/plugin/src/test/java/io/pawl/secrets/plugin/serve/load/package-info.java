// SPDX-License-Identifier: Apache-2.0
/** Nodes under heavy, hostile and sustained load. */
@NullMarked
package io.pawl.secrets.plugin.serve.load;

import org.jspecify.annotations.NullMarked;
