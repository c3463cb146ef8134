// SPDX-License-Identifier: Apache-2.0
/// The script of `pawl demo`, and the temporary clusters on which it runs. `RegistryTour` runs the
/// application in `app/registry`. `DemoCluster` and `ClusterTour` use the library as an application
/// does.
@NullMarked
package io.pawl.app.demo;

import org.jspecify.annotations.NullMarked;
