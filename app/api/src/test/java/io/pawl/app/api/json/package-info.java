// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.pawl.app.api.json;

import org.jspecify.annotations.NullMarked;
