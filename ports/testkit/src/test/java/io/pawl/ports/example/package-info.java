// SPDX-License-Identifier: Apache-2.0
/** The example storage engine from {@code docs/how-to/add-a-storage-engine.md}. */
@NullMarked
package io.pawl.ports.example;

import org.jspecify.annotations.NullMarked;
