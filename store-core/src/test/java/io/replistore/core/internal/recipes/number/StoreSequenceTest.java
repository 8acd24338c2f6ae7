package io.replistore.core.internal.recipes.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.error.NoLeaderException;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.LossyFixture;
import io.replistore.core.internal.recipes.Proxies;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Threads that request a number while the store has no leader. */
class StoreSequenceTest {
  private final CompletableFuture<Void> timeout = new CompletableFuture<>();
  private final AtomicInteger requests = new AtomicInteger();
  private boolean hasLeader;

  private Object request() {
    requests.incrementAndGet();
    timeout.join();
    throw new NoLeaderException();
  }

  @Test
  void next_noLeader_waitingCallersFailWithTheFirst() {
    try (LossyFixture fixture = new LossyFixture()) {
      ReplicatedStore silent =
          Proxies.of(
              ReplicatedStore.class,
              fixture.store,
              (method, args) ->
                  method.getName().equals("async") && !hasLeader
                      ? request()
                      : Proxies.call(fixture.store, method, args));
      Sequence sequence = fixture.recipesOver(silent).sequence("s");
      List<Attempt<Long>> calls = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        calls.add(Attempt.of(sequence::next));
        calls.get(i).awaitWaiting();
      }

      timeout.complete(null);

      assertThat(calls).extracting(Attempt::failure).hasOnlyElementsOfType(NoLeaderException.class);
      assertThat(calls).extracting(Attempt::failure).doesNotHaveDuplicates();
      assertThat(requests).hasValue(1);

      assertThatThrownBy(sequence::next).isInstanceOf(NoLeaderException.class);
      assertThat(requests).as("a later call retries").hasValue(2);
      hasLeader = true;
      assertThat(sequence.next()).isEqualTo(1);
    }
  }
}
