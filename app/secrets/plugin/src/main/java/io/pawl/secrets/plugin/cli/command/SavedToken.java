// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * The token that {@code pawl login} saved for some members. The file maps each member's URL to its
 * token, so that a mistyped address or another cluster never receives it.
 */
public final class SavedToken {
  private final Path file;
  private final List<String> members;

  SavedToken(Path home, List<URI> members) {
    this.file = home.resolve(".pawl-tokens");
    this.members = members.stream().map(URI::toString).toList();
  }

  /** Returns the token, provided that it was saved for every one of the members. */
  public Optional<String> read() throws IOException {
    Properties tokens = load();
    return Optional.ofNullable(tokens.getProperty(members.get(0)))
        .filter(token -> members.stream().map(tokens::getProperty).allMatch(token::equals));
  }

  public void checkWritable() throws IOException {
    store(load());
  }

  public void save(String token) throws IOException {
    Properties tokens = load();
    members.forEach(member -> tokens.setProperty(member, token));
    store(tokens);
  }

  /** Deletes a token, also for any other members that it was saved for. */
  public void delete(String token) throws IOException {
    Properties tokens = load();
    tokens.values().removeIf(token::equals);
    store(tokens);
  }

  private Properties load() throws IOException {
    Properties tokens = new Properties();
    if (Files.exists(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        tokens.load(in);
      }
    }
    return tokens;
  }

  private void store(Properties tokens) throws IOException {
    try {
      ValueOutput.writeAtomically(
          file,
          out -> tokens.store(out, "Written by pawl login. Keep it secret."),
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new IOException("Cannot write %s: %s".formatted(file, e.getMessage()), e);
    }
  }
}
