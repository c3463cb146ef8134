// SPDX-License-Identifier: Apache-2.0
/// Issues and renews certificates. Only `pawl certs` runs with Bouncy Castle, because its signed
/// jars are slow to open.
@NullMarked
package io.pawl.app.cli.certs;

import org.jspecify.annotations.NullMarked;
