package io.replistore.core.internal.recipes.job.plain;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.JobOptions;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.Session;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;

/** A store on a manual clock, which starts at midnight. Each session is an instance. */
abstract class PlainJobFixture {
  static final Schedule NIGHTLY = Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC);
  static final Schedule MINUTELY =
      Schedule.of(time -> time.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60));
  static final UnaryOperator<JobOptions> CATCH_UP = o -> o.catchUp(Duration.ofHours(6));

  final ManualTicker clock = new ManualTicker();
  final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  final Admin admin = store.coordination().admin();

  /** Each as its instance and its due time in minutes. */
  final List<String> runs = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  JobHandler noting(String instance) {
    return run -> runs.add(instance + run.dueTime().getEpochSecond() / 60);
  }

  JobHandler failing(String instance) {
    return run -> {
      noting(instance).run(run);
      throw new IOException("the bank is down");
    };
  }

  Session instance() {
    return store.coordination().openSession();
  }

  void minutes(long count) {
    clock.advance(Duration.ofMinutes(count));
  }

  JobSummary summary() {
    return admin.jobs(o -> o).items().get(0);
  }

  String problems() {
    return store.cluster().localHealth().reason();
  }

  void putRecord(String id, int partition, JobRecord record) {
    store.kv().put(JobKeys.record(RecipeKind.JOB.keys(id), partition), record.encode());
  }
}
