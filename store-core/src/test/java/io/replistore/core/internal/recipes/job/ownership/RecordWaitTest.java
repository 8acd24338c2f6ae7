package io.replistore.core.internal.recipes.job.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecordWaitTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void waitsForAsLongAsRecordsAreWritten() {
    RecordWait wait = new RecordWait(JobScope.group("g", 6), Hosts.on(store));
    List<CompletableFuture<Void>> records =
        Stream.generate(CompletableFuture<Void>::new).limit(6).toList();
    List<CompletableFuture<Void>> releases = records.stream().map(wait::of).toList();

    for (CompletableFuture<Void> record : records.subList(0, 5)) {
      clock.advance(Duration.ofSeconds(3));
      record.complete(null);
    }

    assertThat(releases.get(5)).isNotDone();
    clock.advance(Duration.ofSeconds(7));
    assertThat(releases).allMatch(CompletableFuture::isDone);
  }

  /** The release also closes the watcher of the job's election. */
  @Test
  void jobEndsBeforeItsHandOverIsRecorded_stillReleases() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      JobHost host = Hosts.on(store);
      Ownership ownership = new JobRegistry(() -> host).of(JobScope.election("job"));
      ownership.addListener(
          Proxies.of(
              HoldListener.class,
              this,
              (method, args) ->
                  method.getReturnType() == boolean.class ? false : new CompletableFuture<>()));
      CompletableFuture<Void> before = ownership.beforeRelease(null);

      ownership.close();
      CompletableFuture<Boolean> detached = new CompletableFuture<>();
      host.post(() -> detached.complete(true));
      detached.join();
      CompletableFuture<Void> after = ownership.beforeRelease(null);
      host.close().join();

      assertThat(before).isDone();
      assertThat(after).isDone();
    }
  }
}
