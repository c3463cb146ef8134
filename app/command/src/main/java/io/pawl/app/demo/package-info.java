// SPDX-License-Identifier: Apache-2.0
/**
 * The script of {@code pawl demo}, and the temporary cluster on which it runs. {@code DemoCluster}
 * and {@code ClusterTour} use Pawl as an application does.
 */
@NullMarked
package io.pawl.app.demo;

import org.jspecify.annotations.NullMarked;
