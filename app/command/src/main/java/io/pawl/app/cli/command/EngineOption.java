// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import io.pawl.core.internal.node.directory.Engines;
import io.pawl.domain.fault.Fault;
import java.util.Iterator;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// The values of the option that selects a storage engine: the names of those that are installed.
/// picocli uses this class both to check an argument, and to list the choices in the help.
public final class EngineOption implements ITypeConverter<String>, Iterable<String> {
  @Override
  public String convert(String name) {
    try {
      return Engines.named(name).name();
    } catch (Fault unknown) {
      throw new TypeConversionException(unknown.detail());
    }
  }

  @Override
  public Iterator<String> iterator() {
    return Engines.names().iterator();
  }
}
