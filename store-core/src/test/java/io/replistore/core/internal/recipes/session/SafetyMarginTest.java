package io.replistore.core.internal.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.FaultyStore;
import io.replistore.core.internal.recipes.ScriptedFixture;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.election.RecordingCandidate;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A holder with a safety margin gives up early, and its keys remain meanwhile. */
class SafetyMarginTest extends ScriptedFixture {
  private static final Duration MARGIN = Duration.ofSeconds(6);
  private static final Duration VALIDITY = TTL.minus(MARGIN);
  private static final Duration NANO = Duration.ofNanos(1);

  private final FaultyStore network = new FaultyStore(store);
  private final List<LossReason> losses = new ArrayList<>();
  private Executor own = Runnable::run;
  private final Coordination holder =
      new Recipes(
              new SessionRegistry(
                  RecipeStores.of(network.view()),
                  TestContexts.of(task -> own.execute(task), clock),
                  SessionOptions.DEFAULT.safetyMargin(MARGIN)))
          .over(network.view(), RecipeStores.of(network.view()));

  private Claim claim() {
    holder.queue("q").add("item");
    return holder.queue("q").consumer().poll().orElseThrow();
  }

  /** The partition heals at the last moment, so that any deletion would succeed. */
  private void partitionUntilJustBeforeTheLoss() {
    network.setUnreachable(true);
    clock.advance(VALIDITY.minus(NANO));
    network.heal();
  }

  @Test
  void partition_holdersGiveUpOneMarginBeforeTheirKeysAreFreed_S8_15() {
    RecordingCandidate candidate = new RecordingCandidate();
    var _ = holder.election("e").join("a", candidate);
    Participation participant = holder.partitions("p", 1).join("a", new IdleParticipant());
    List<Fenced> holds =
        List.of(
            holder.lock("l").lock(LONG),
            holder.semaphore("s", 1).acquire(1, LONG),
            candidate.leadership(),
            participant.partitions().get(0),
            claim());
    holds.forEach(held -> held.onLost(losses::add));

    partitionUntilJustBeforeTheLoss();
    assertThat(holds).allMatch(Fenced::isHeld);
    clock.advance(NANO);
    assertThat(losses).hasSameSizeAs(holds).containsOnly(LossReason.UNCONFIRMED);
    assertThat(holds).noneMatch(Fenced::isHeld);

    clock.advance(MARGIN.minus(NANO));
    assertThat(holds).allMatch(this::hasKey);
    clock.advance(NANO);
    assertThat(holds).noneMatch(this::hasKey);
  }

  @Test
  void release_afterTheLossButBeforeItsNotification_freesNothing() {
    HeldLock lock = holder.lock("l").lock(LONG);
    Claim claim = claim();
    partitionUntilJustBeforeTheLoss();
    own = task -> {};
    clock.advance(NANO);

    lock.close();
    claim.release();

    assertThat(List.of(lock, claim)).allMatch(this::hasKey);
  }

  @Test
  void close_afterTheLoss_freesNothing_butBeforeItFreesAtOnce() {
    Session closed = holder.openSession();
    Session lost = holder.openSession();
    partitionUntilJustBeforeTheLoss();
    closed.close();
    clock.advance(NANO);
    lost.close();

    assertThat(store.leases().list().leases()).containsExactly(lost.lease());
  }

  @Test
  void memberStalls_leaseIsRevokedAfterTheMargin() {
    Session session = recipes.openSession(o -> o.safetyMargin(MARGIN));
    stall = () -> Duration.ofNanos(clock.nanos());

    clock.advance(VALIDITY);
    assertThat(session.lossReason()).contains(LossReason.UNCONFIRMED);
    clock.advance(MARGIN.minus(NANO));
    assertThat(store.leases().list().leases()).containsExactly(session.lease());
    clock.advance(NANO);
    assertThat(store.leases().list().leases()).isEmpty();
    assertThat(ticker.scheduled()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, 12", "1, 15", "3, 30", "6, 40"})
  void renewals_areMoreFrequentWithALargerMargin(int marginSeconds, int perMinute) {
    Session session = recipes.openSession(o -> o.safetyMargin(Duration.ofSeconds(marginSeconds)));

    clock.advance(Duration.ofMinutes(1));

    assertThat(session.isAlive()).isTrue();
    assertThat(script.count("async.leases.keepAlive")).isEqualTo(perMinute);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_500, 5_000, 15_000, 60_000})
  void defaultMargin_isAFifthOfTheSessionsOwnTtl_S8_15(int ttlMillis) {
    Duration ttl = Duration.ofMillis(ttlMillis);
    try (TestStore test = TestStore.open()) {
      Session session = test.store().namespace("/n/").coordination().openSession(o -> o.ttl(ttl));
      test.loseQuorum();

      test.clock().advance(ttl.minus(ttl.dividedBy(5)).minus(NANO));
      assertThat(session.isAlive()).isTrue();
      test.clock().advance(NANO);
      assertThat(session.isAlive()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1_500, 15_000})
  void defaultMargin_survivesAnOutageOfThreeFifthsOfTheTtl_wheneverItBegins(int ttlMillis) {
    Duration ttl = Duration.ofMillis(ttlMillis);
    try (TestStore test = TestStore.open(o -> o.sessionTtl(ttl))) {
      HeldLock held = test.store().coordination().lock("l").lock(LONG);
      for (int moment = 0; moment < 40; moment++) {
        test.clock().advance(ttl.plus(ttl.multipliedBy(moment).dividedBy(101)));
        test.loseQuorum();
        test.clock().advance(ttl.multipliedBy(3).dividedBy(5).minus(NANO));
        test.regainQuorum();
      }
      test.clock().advance(ttl);

      assertThat(held.isHeld()).isTrue();
    }
  }

  @Test
  void ephemeralKey_hasNoMargin_soItIsRenewedThreeTimesPerTtl() {
    var _ = recipes.ephemeralKey("k", "v", o -> o);

    clock.advance(TTL);

    assertThat(script.count("async.leases.keepAlive")).isEqualTo(3);
  }

  @Test
  void marginOutOfRange_isRejectedBeforeTheGrant() {
    assertThatThrownBy(() -> recipes.openSession(o -> o.safetyMargin(Duration.ofSeconds(8))))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("safetyMargin", "8 s", "at most 7.5 s", "raise the TTL");
    assertThatThrownBy(() -> recipes.openSession(o -> o.safetyMargin(MARGIN.negated())))
        .hasMessageContainingAll("-6 s", "negative");
    assertThatThrownBy(
            () -> InMemoryStore.create(o -> o.sessionSafetyMargin(MARGIN).sessionTtl(VALIDITY)))
        .hasMessageContainingAll("sessionSafetyMargin", "6 s", "at most 4.5 s");
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void marginOfTheStore_isInheritedBySessions_butNotByEphemeralKeys() {
    try (ReplicatedStore careful =
        InMemoryStore.create(o -> o.sessionSafetyMargin(MARGIN).ticker(clock))) {
      Coordination coordination = careful.coordination();
      assertThatThrownBy(() -> coordination.openSession(o -> o.ttl(MARGIN)))
          .isInstanceOf(InvalidConfigException.class);

      var _ = coordination.ephemeralKey("k", "v", o -> o.ttl(MARGIN));
      assertThat(careful.kv().get("k").exists()).isTrue();
    }
  }

  private boolean hasKey(Fenced held) {
    return store.txn().when(held.guard()).commit().succeeded();
  }

  private static final class IdleParticipant implements PartitionListener {
    @Override
    public void onAssigned(HeldPartition held) {}

    @Override
    public CompletionStage<?> onRevoked(HeldPartition held) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onLost(HeldPartition held, LossReason reason) {}
  }
}
