// SPDX-License-Identifier: Apache-2.0
/// Real processes with their own disks and clocks, which can be made to fail from the outside.
@NullMarked
package io.pawl.campaign.cluster;

import org.jspecify.annotations.NullMarked;
