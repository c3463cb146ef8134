// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.domain.fault.Wording;

/** Gives the tests of other packages the API's wording. */
public final class Wordings {
  public static final Wording JAVA = JavaWording.INSTANCE;

  private Wordings() {}
}
