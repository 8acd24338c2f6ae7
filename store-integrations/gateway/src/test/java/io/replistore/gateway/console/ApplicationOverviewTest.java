package io.replistore.gateway.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.gateway.ListedProblems;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationOverviewTest {
  @ParameterizedTest
  @CsvSource({"PT5S, INTERRUPTED, 0", "PT2M, MISSED, 1"})
  void longWaitsAndMissedTicks_areProblems(Duration age, JobSummary.Outcome outcome, int troubled) {
    Instant now = Instant.now();
    var run =
        new JobSummary.Run(now.minus(age), 0, "a", Optional.empty(), Optional.empty(), outcome);
    Map<String, List<?>> lists =
        Map.of(
            "locks", List.of(new LockStatus(LockKind.LOCK, "a", age, List.of(), 1, List.of(), 1)),
            "queues", List.of(new QueueStatus(QueueKind.FIFO, "q", 1, age, 0, 0, 0)),
            "jobs",
                List.of(
                    new JobSummary(
                        "id",
                        "job",
                        "scope",
                        false,
                        Optional.empty(),
                        Optional.of(run),
                        Optional.of(now),
                        Optional.empty(),
                        List.of())));
    Admin admin =
        (Admin)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) ->
                    method.getName().equals("problems")
                        ? ListedProblems.of((Admin) proxy)
                        : new Page<>(
                            lists.getOrDefault(method.getName(), List.of()), Optional.empty()));

    ApplicationOverview overview = ApplicationOverview.of(admin);

    assertThat(List.of(overview.locks(), overview.queues(), overview.jobs()))
        .allMatch(tally -> tally.troubled() == troubled * tally.count());
  }
}
