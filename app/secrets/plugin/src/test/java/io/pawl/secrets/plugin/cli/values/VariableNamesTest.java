// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.values;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VariableNamesTest {
  private static List<String> words(String text) {
    return Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().splitToList(text);
  }

  @Test
  void a_field_cannot_name_a_variable_that_loads_code_or_redirects_pawl() {
    String names =
        """
        LD_PRELOAD LD_AUDIT DYLD_INSERT_LIBRARIES GCONV_PATH PATH CLASSPATH JAVA_TOOL_OPTIONS
        _JAVA_OPTIONS JDK_JAVA_OPTIONS JAVA_OPTS NODE_OPTIONS PYTHONPATH PYTHONSTARTUP PERL5OPT
        RUBYOPT BASH_ENV npm_config_node_options NPM_CONFIG_GLOBALCONFIG PS4 IFS HOME ZDOTDIR GIT_SSH_COMMAND GIT_CONFIG_COUNT PAGER
        LESSOPEN SSL_CERT_FILE AWS_CONFIG_FILE KUBECONFIG PSQLRC
        GOFLAGS DOTNET_STARTUP_HOOKS GNUMAKEFLAGS PAWL_TOKEN PAWL_ADDR
        """;

    assertThat(words(names)).allMatch(VariableNames::isDangerous);
  }

  @Test
  void a_field_can_name_a_credential_or_a_setting() {
    String names =
        """
        password DATABASE_URL PGPASSWORD API_KEY PORT NODE_ENV NPM_TOKEN AWS_ACCESS_KEY_ID
        AWS_SECRET_ACCESS_KEY SPRING_DATASOURCE_PASSWORD GITHUB_TOKEN LDAP_URL RAILS_MASTER_KEY
        AWS_S3_BUCKET HTTP_PORT UPLOAD_PATH SPRING_DATASOURCE_URL LD_SDK_KEY LANG TZ path
        """;

    assertThat(words(names))
        .allMatch(VariableNames::isAssignable)
        .noneMatch(VariableNames::isDangerous);
  }
}
