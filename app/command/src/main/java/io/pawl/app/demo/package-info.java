// SPDX-License-Identifier: Apache-2.0
/**
 * The script of {@code pawl demo}, and the temporary clusters on which it runs. {@code
 * RegistryTour} runs the application in {@code app/registry}. {@code DemoCluster} and {@code
 * ClusterTour} use the library as an application does.
 */
@NullMarked
package io.pawl.app.demo;

import org.jspecify.annotations.NullMarked;
