// SPDX-License-Identifier: Apache-2.0
/// JMH benchmarks. docs/design/performance.md has the command and the results.
@NullMarked
package io.pawl.app.bench;

import org.jspecify.annotations.NullMarked;
