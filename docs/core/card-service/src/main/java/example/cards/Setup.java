// SPDX-License-Identifier: Apache-2.0
package example.cards;

import example.cards.CardService.Settings;
import io.pawl.core.KekSource;
import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/** The commands that an operator runs once. They read the service's settings, but start no node. */
@EnableConfigurationProperties(Settings.class)
class Setup {
  static void run(List<String> command, String[] args) {
    SpringApplicationBuilder spring =
        new SpringApplicationBuilder(Setup.class)
            .web(WebApplicationType.NONE)
            .bannerMode(Banner.Mode.OFF);
    try (var context = spring.run(args)) {
      Settings settings = context.getBean(Settings.class);
      if (command.equals(List.of("generate-kek"))) {
        KekSource.generate(settings.kek());
      } else if (command.equals(List.of("create"))) {
        System.out.println("pawl.database=" + settings.builder().create());
      } else if (command.size() == 2 && command.get(0).equals("restore")) {
        System.out.println("pawl.database=" + settings.builder().restore(Path.of(command.get(1))));
      } else {
        throw new IllegalArgumentException("Commands: generate-kek, create, restore FILE");
      }
    }
  }
}
