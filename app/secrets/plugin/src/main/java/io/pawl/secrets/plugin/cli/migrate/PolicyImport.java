// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.migrate;

import io.pawl.secrets.plugin.cli.migrate.Finding.Status;
import io.pawl.secrets.server.http.vault.PolicyParser;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.util.Map;
import java.util.Set;

/**
 * Copies ACL policies verbatim. One that Pawl cannot enforce in full is not copied at all, and
 * fails the import until it has been rewritten by hand.
 */
public record PolicyImport(Pass pass) {
  private static final String POLICIES = "sys/policies/acl/";
  private static final Set<String> BUILT_IN = Set.of("root", "default-ceiling");

  public void run() {
    pass.attempt(POLICIES, () -> pass.vault().list(POLICIES).forEach(this::visit));
  }

  private void visit(String name) {
    String path = POLICIES + name;
    if (BUILT_IN.contains(name)) {
      pass.report(Status.SKIPPED, path, "It is built into Vault.");
    } else if (name.equals(PolicyName.DEFAULT.value())) {
      pass.report(
          Status.SKIPPED,
          path,
          "Pawl has its own. Copy any rules that you added, especially deny rules.");
    } else if (name.startsWith(PolicyName.OWN)) {
      pass.report(Status.SKIPPED, path, "In Pawl, this name would grant access to a principal.");
    } else {
      pass.attempt(path, () -> copy(name, pass.readListed(path).string("policy")));
    }
  }

  private void copy(String name, String source) {
    String path = POLICIES + name;
    try {
      // Parsed here, so that a dry run reports what Pawl would refuse.
      var unused = PolicyParser.parse(PolicyName.parse(name), source);
    } catch (IllegalArgumentException e) {
      reportUnsupported(path, String.valueOf(e.getMessage()));
      return;
    }
    pass.reconcile(
        path,
        Pass.compare(pass.pawl().read(path).map(policy -> policy.string("policy")), source),
        () -> pass.pawl().write(path, Map.of("policy", source)));
  }

  private void reportUnsupported(String path, String reason) {
    if (pass.pawl().read(path).isPresent()) {
      pass.report(
          Status.SKIPPED,
          path,
          reason + " Pawl keeps its own policy of this name, which was not compared.");
    } else {
      pass.report(
          Status.FAILED, path, reason + " Rewrite it, and store it with `pawl policy put`.");
    }
  }
}
