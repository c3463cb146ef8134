// SPDX-License-Identifier: Apache-2.0
package example;

import io.pawl.app.client.PawlClient;
import io.pawl.app.kek.KekSource;
import io.pawl.app.vault.Vault;
import io.pawl.ports.Kek;
import java.nio.file.Path;

/** Encrypts a value client-side, and decrypts it. */
public final class Example {

  public static void main(String[] args) {
    try (PawlClient pawl = PawlClient.connect("http://127.0.0.1:8101");
        Kek kek = new KekSource.InFile(Path.of("kek")).open();
        Vault vault = Vault.open(pawl, "orders", kek, Path.of("orders.keys"))) {
      byte[] context = "order 7".getBytes();
      byte[] envelope = vault.seal("two tickets".getBytes(), context);
      byte[] plaintext = vault.open(envelope, context);
      System.out.println(envelope.length + " bytes sealed: " + new String(plaintext));
    }
  }
}
