// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import io.pawl.core.internal.node.directory.Engines;
import io.pawl.domain.fault.Fault;
import java.util.Iterator;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses and lists the values of the option that selects a storage engine.
public final class EngineOption {
  private EngineOption() {}

  /// Accepts the name of an installed storage engine.
  public static final class InstalledEngine implements ITypeConverter<String> {
    @Override
    public String convert(String name) {
      try {
        return Engines.named(name).name();
      } catch (Fault unknown) {
        throw new TypeConversionException(unknown.detail());
      }
    }
  }

  /// Lists the installed storage engines in the help.
  public static final class EngineNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Engines.names().iterator();
    }
  }
}
