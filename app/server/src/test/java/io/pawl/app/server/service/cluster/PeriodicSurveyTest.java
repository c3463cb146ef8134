// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.server.service.cluster.ClusterView.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeriodicSurveyTest {
  private final List<CompletableFuture<List<Report>>> started = new ArrayList<>();
  private final List<List<Report>> delivered = new ArrayList<>();
  private boolean isLeader;
  private final PeriodicSurvey survey =
      new PeriodicSurvey(this::start, () -> isLeader, List.of(delivered::add));

  @Test
  void aFollowerSurveysHalfAsOftenAsTheLeader() {
    run(4);
    assertThat(started).hasSize(2);

    isLeader = true;
    run(4);
    assertThat(started).hasSize(6);
  }

  @Test
  void aSurveyThatWasOvertakenIsDiscarded() {
    isLeader = true;
    run(2);

    started.get(1).complete(List.of());
    assertThat(delivered).hasSize(1);

    started.get(0).complete(List.of());
    assertThat(delivered).hasSize(1);
  }

  private void run(int intervals) {
    for (int i = 0; i < intervals; i++) {
      survey.run();
    }
  }

  private CompletableFuture<List<Report>> start() {
    CompletableFuture<List<Report>> reports = new CompletableFuture<>();
    started.add(reports);
    return reports;
  }
}
