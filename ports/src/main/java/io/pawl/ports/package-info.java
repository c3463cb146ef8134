// SPDX-License-Identifier: Apache-2.0
/**
 * The ports of the hexagon: the interfaces between the application and its storage, replication,
 * key providers and clocks. Start with {@link io.pawl.ports.Applier} and {@link
 * io.pawl.ports.WriterRegistryStore}.
 */
@NullMarked
package io.pawl.ports;

import org.jspecify.annotations.NullMarked;
