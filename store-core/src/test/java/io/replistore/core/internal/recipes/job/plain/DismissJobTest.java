package io.replistore.core.internal.recipes.job.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator removes a job that no instance has. */
class DismissJobTest extends PlainJobFixture {
  @Test
  void dismissJob_onlyOnceNoInstanceHasIt_deletesItsKeys() {
    ScheduledJob job = instance().schedule("j", MINUTELY, failing("a"));
    minutes(1);
    String id = summary().id();
    assertThat(admin.dismissJob(id)).isFalse();
    job.close();
    minutes(5);
    assertThat(admin.problems()).isNotEmpty();

    assertThat(admin.dismissJob(id)).isTrue();

    assertThat(admin.problems()).isEmpty();
    assertThat(store.kv().range(KeyRange.prefix("/coordination/job/")).keyValues()).isEmpty();
    assertThat(admin.dismissJob(id)).isFalse();
  }

  @Test
  void dismissJob_itsElectionHasALeader_onlyIfThatHasLeftItOverdue() {
    Bytes candidate = RecipeKind.ELECTION.keys("e").key("a");
    long token = store.kv().put(candidate, Bytes.empty()).revision().value();
    Instant now = Instant.EPOCH;
    JobRecord first = JobRecord.first(now);
    Map.of("stuck", first.adopted(token, 1, now), "removed", first.adopted(token - 1, 1, now))
        .forEach((name, record) ->
            store
                .kv()
                .put(
                    JobKeys.record(RecipeKind.JOB.keys("election:e:" + name), 0), record.encode()));
    assertThat(admin.dismissJob("election:e:removed")).isFalse();

    minutes(2);

    assertThat(admin.dismissJob("election:e:removed")).isTrue();
    assertThat(admin.dismissJob("election:e:stuck")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void dismissJob_plainJobIsOverdueButHasACandidate_isRefused(boolean isPartitioned) {
    ScheduledJob job =
        instance().schedule("a:b", MINUTELY, noting("a"), o -> o.partitions(isPartitioned ? 2 : 0));
    minutes(1);
    job.close();
    minutes(5);
    Bytes candidate =
        isPartitioned
            ? RecipeKind.PARTITIONS.keys("job:a:b").inner("members").key("b")
            : RecipeKind.ELECTION.keys("job:a:b").key("b");
    store.kv().put(candidate, Bytes.empty());

    assertThat(admin.dismissJob(summary().id())).isFalse();

    store.kv().delete(candidate);
    assertThat(admin.dismissJob(summary().id())).isTrue();
  }

  @Test
  void dismissJob_isSwitchedOffOnAnInstance_isRefusedUntilThatStops() {
    putRecord("election:e:off", 0, JobRecord.first(Instant.EPOCH));
    Bytes state = RecipeKind.JOB_INSTANCE.keys("a").key("state");
    store.kv().put(state, Bytes.utf8("running 0 election%3Ae%3Aoff"));
    minutes(5);

    assertThat(admin.dismissJob("election:e:off")).isFalse();

    store.kv().put(state, Bytes.utf8("stopped 0 election%3Ae%3Aoff"));
    assertThat(admin.dismissJob("election:e:off")).isTrue();
  }
}
