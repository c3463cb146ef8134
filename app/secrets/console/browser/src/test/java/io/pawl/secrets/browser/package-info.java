// SPDX-License-Identifier: Apache-2.0
/** Tests the web console in Chromium, against real clusters. */
@NullMarked
package io.pawl.secrets.browser;

import org.jspecify.annotations.NullMarked;
