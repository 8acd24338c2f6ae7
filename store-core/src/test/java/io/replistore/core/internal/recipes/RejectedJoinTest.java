package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An application of 0.4.0 joins again after a denial, without closing the recipe that was denied.
 */
class RejectedJoinTest extends ScriptedFixture {
  private static final class Idle implements CandidateListener, PartitionListener {
    @Override
    public void onElected(Leadership leadership) {}

    @Override
    public void onRevoked(LossReason reason) {}

    @Override
    public void onAssigned(HeldPartition partition) {}

    @Override
    public CompletionStage<?> onRevoked(HeldPartition partition) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onLost(HeldPartition partition, LossReason reason) {}

    @Override
    public void onJoinRejected(StoreException cause) {}
  }

  @BeforeEach
  void denyTheFirstJoin() {
    script.reject("async.leases.grant", new NotPermittedException("grant", "role"));
  }

  @ParameterizedTest
  @CsvSource({"a, 1", "b, 2"})
  void candidate_isReplacedOnlyByAnEqualOne(String second, int candidates) {
    var unused = recipes.election("e").join("a", new Idle());
    unused = recipes.election("e").join(second, new Idle());

    clock.advance(LONG);

    assertThat(keys("election/e")).hasSize(candidates);
    assertThat(registry.blocked().isEmpty()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"a, 4", "b, 2"})
  void participant_isReplacedOnlyByAnEqualOne(String second, int share) {
    var _ = recipes.partitions("g", 4).join("a", new Idle());
    Participation next = recipes.partitions("g", 4).join(second, new Idle());

    clock.advance(LONG);

    assertThat(next.partitions()).hasSize(share);
    assertThat(registry.blocked().isEmpty()).isTrue();
  }

  @Test
  void candidate_hasRecoveredBeforeTheApplicationJoinsAgain_isReplacedToo() {
    var _ = recipes.election("e").join("a", new Idle());
    clock.advance(LONG);

    recipes.election("e").join("a", new Idle()).close();

    assertThat(keys("election/e")).isEmpty();
  }
}
