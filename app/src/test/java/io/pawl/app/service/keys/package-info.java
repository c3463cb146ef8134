// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.pawl.app.service.keys;

import org.jspecify.annotations.NullMarked;
