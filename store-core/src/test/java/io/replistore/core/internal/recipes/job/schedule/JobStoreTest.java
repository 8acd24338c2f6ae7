package io.replistore.core.internal.recipes.job.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.ownership.Hold;
import io.replistore.core.internal.recipes.job.ownership.Hosts;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobStoreTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final JobHost host = Hosts.on(store);
  private final JobStore jobs = new JobStore(host);
  private final RecipeKeys own = jobs.declare("own", 1);
  private final Instant now = Instant.now();

  @AfterEach
  void close() {
    host.close();
    store.close();
  }

  private Bytes put(RecipeKeys job, int partition, int dueInDays) {
    Bytes key = JobKeys.record(job, partition);
    store
        .kv()
        .put(
            key, JobRecord.first(now).withNext(now.plus(Duration.ofDays(dueInDays)), now).encode());
    return key;
  }

  @Test
  void sweep_deletesOnlyLongOverdueRecordsOfOtherJobsAndPartitions() {
    Bytes declared = put(own, 0, 0);
    put(own, 1, 0);
    put(RecipeKind.JOB.keys("removed"), 0, 0);
    store.kv().put(JobKeys.requests(RecipeKind.JOB.keys("removed")).key("1"), Bytes.empty());
    Bytes monthly = put(RecipeKind.JOB.keys("monthly"), 0, 30);
    Bytes laterLayout = JobKeys.record(RecipeKind.JOB.keys("later"), 0);
    store.kv().put(laterLayout, Bytes.utf8("2 x"));
    jobs.instances().announce();
    jobs.instances().onSwitchedOff("a b");
    await().until(() -> jobs.instances().read("local").isSwitchedOff("a b"));

    jobs.sweep(now.plus(Duration.ofDays(31)));

    assertThat(store.kv().range(KeyRange.prefix("/")).keyValues())
        .extracting(KeyValue::key)
        .containsExactlyInAnyOrder(declared, monthly, laterLayout);
  }

  @Test
  void write_isOvertakenOrDeposed_changesNothing() {
    HeldLock held = store.coordination().lock("l").lock(Duration.ofSeconds(5));
    JobRecord earlier = JobRecord.first(now);
    JobRecord later = earlier.released(now);
    PartitionSchedule partition =
        new PartitionSchedule(new Hold(0, held), 0, later, NextRun.at(now));

    assertThat(write(partition, later)).isTrue();
    assertThat(write(partition, earlier)).isTrue();
    held.close();
    assertThat(write(partition, later.withSuccess(now))).isFalse();

    assertThat(store.kv().get(JobKeys.record(own, 0)).value()).isEqualTo(later.encode());
  }

  @Test
  void outdatedRecord_isDeletedWithWhatWouldReplaceIt() {
    Hold hold = new Hold(0, store.coordination().lock("l").lock(Duration.ofSeconds(5)));
    JobRecord record = JobRecord.first(now);
    put(own, 1, 0);
    store.kv().put(JobKeys.origin(own), record.encode());
    store.kv().put(JobKeys.record(own, 0), record.encode());
    OutdatedRecords outdated = new OutdatedRecords(host, own);

    CompletableFuture.completedFuture(record.released(now))
        .thenComposeAsync(rejected -> outdated.delete(hold, rejected), host::post)
        .join();

    assertThat(store.kv().stream(own.all())).isEmpty();
  }

  private boolean write(PartitionSchedule partition, JobRecord record) {
    partition.changed(record);
    RecordWriter writer =
        new RecordWriter(host, own, new JobEvents("job", JobScope.election("e"), host));
    return CompletableFuture.completedFuture(partition)
        .thenComposeAsync(writer::write, host::post)
        .join();
  }
}
