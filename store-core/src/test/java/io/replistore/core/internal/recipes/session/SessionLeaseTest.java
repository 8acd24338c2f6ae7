package io.replistore.core.internal.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.AsyncStore;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Renewals whose responses are late or lost. */
class SessionLeaseTest {
  private static final Duration TTL = Duration.ofSeconds(12);
  private static final Lease GRANTED =
      new Lease(new Header(MemberId.of("m"), Revision.of(1), new Term(1)), LeaseId.of(7), TTL);

  private final ManualTicker clock = new ManualTicker();
  private final List<CompletableFuture<Lease>> renewals = new ArrayList<>();
  private final List<LeaseId> revoked = new ArrayList<>();
  private final CompletableFuture<LeaseRevoked> revocation = new CompletableFuture<>();
  private final List<LossReason> losses = new ArrayList<>();
  private final List<SessionLease> ended = new ArrayList<>();
  private final RecipeContext context = TestContexts.of(Runnable::run, clock);
  private final Revocations revocations = new Revocations(context, SessionJournal.NONE);
  private final SessionLease lease = grantedAtZero();

  private SessionLease grantedAtZero() {
    AsyncLeases leases = new SlowLeases();
    AsyncStore store =
        (AsyncStore)
            Proxy.newProxyInstance(
                AsyncStore.class.getClassLoader(),
                new Class<?>[] {AsyncStore.class},
                (proxy, method, args) -> leases);
    return new SessionLease(store, context, GRANTED, 0, revocations, Duration.ZERO, ended::add);
  }

  @BeforeEach
  void start() {
    lease.loss().add(losses::add);
    lease.start();
  }

  private void advanceTo(int second) {
    clock.advance(Duration.ofSeconds(second).minusNanos(clock.nanos()));
  }

  @Test
  void renewals_areSentEveryThirdOfTheTtl_evenWithoutResponses() {
    advanceTo(4);
    assertThat(renewals).hasSize(1);
    advanceTo(8);
    assertThat(renewals).hasSize(2);
    advanceTo(11);
    assertThat(renewals).hasSize(2);
    assertThat(lease.isAlive()).isTrue();
  }

  @Test
  void renewal_acknowledgedLate_countsFromWhenItWasSent() {
    advanceTo(4);
    advanceTo(11);
    renewals.get(0).complete(GRANTED);

    clock.advance(Duration.ofSeconds(5).minusNanos(1));
    assertThat(lease.isAlive()).isTrue();
    clock.advance(Duration.ofNanos(1)); // 4 + 12

    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);
    assertThat(ended).containsExactly(lease);
    assertThat(revoked).containsExactly(GRANTED.id());
  }

  @Test
  void renewal_acknowledgedTooLate_doesNotReviveTheSession() {
    advanceTo(12);
    assertThat(losses).containsExactly(LossReason.UNCONFIRMED);

    renewals.forEach(renewal -> renewal.complete(GRANTED));
    advanceTo(100);

    assertThat(lease.isAlive()).isFalse();
    assertThat(losses).hasSize(1);
    assertThat(renewals).hasSize(2);
  }

  @Test
  void renewals_respondedOutOfOrder_theNewestCounts() {
    advanceTo(8);
    renewals.get(1).complete(GRANTED);
    renewals.get(0).complete(GRANTED);

    advanceTo(19);
    assertThat(lease.isAlive()).isTrue();
    advanceTo(20);
    assertThat(lease.isAlive()).isFalse();
  }

  @Test
  void renewal_fails_isRetriedSooner() {
    advanceTo(4);
    renewals.get(0).completeExceptionally(new DeadlineExceededException(TTL));

    advanceTo(5);

    assertThat(renewals).hasSize(2);
    renewals.get(1).complete(GRANTED);
    advanceTo(9);
    assertThat(renewals).hasSize(3);
  }

  @Test
  void renewal_outcomeIsUnknown_isRetriedWithoutReportingALoss() {
    advanceTo(4);
    renewals.get(0).completeExceptionally(new IndeterminateException("no outcome in time"));

    advanceTo(5);

    assertThat(losses).isEmpty();
    assertThat(renewals).hasSize(2);
  }

  @Test
  void renewal_leaseIsGone_endsItAtOnce() {
    advanceTo(4);
    renewals.get(0).completeExceptionally(new LeaseNotFoundException(GRANTED.id()));

    assertThat(losses).containsExactly(LossReason.EXPIRED);
    assertThat(revoked).isEmpty();
    advanceTo(100);
    assertThat(renewals).hasSize(1);
  }

  @Test
  void grant_tookMostOfTheTtl_isRenewedAtOnce() {
    lease.end(LossReason.CLOSED);
    advanceTo(9);
    SessionLease late = grantedAtZero();
    late.start();

    advanceTo(10);
    renewals.forEach(renewal -> renewal.complete(GRANTED));
    advanceTo(20);

    assertThat(late.isAlive()).isTrue();
  }

  @Test
  void manyAreLostTogether_onlyAFewAreRevokedAtATime() {
    loseSessions(1_000);
    advanceTo(20);
    assertThat(revoked).hasSize(Revocations.IN_FLIGHT_MAX);

    revocation.complete(null);

    assertThat(revoked).hasSize(1_000);
  }

  @Test
  void manyAreLostTogether_revocationsFail_oneIsRetriedPerBackoff() {
    loseSessions(1_000);
    revoked.clear();

    revocation.completeExceptionally(new DeadlineExceededException(TTL));
    clock.advance(Revocations.BACKOFF_MAX.multipliedBy(100));

    assertThat(revoked).hasSizeBetween(100, 210);
  }

  private void loseSessions(int count) {
    for (int i = 1; i < count; i++) {
      grantedAtZero().start();
    }
    advanceTo(12);
    assertThat(ended).hasSize(count);
  }

  @Test
  void dependent_addedAfterTheEnd_isNotifiedAtOnce() {
    lease.end(LossReason.CLOSED);

    lease.add(losses::add);

    assertThat(losses).containsExactly(LossReason.CLOSED, LossReason.CLOSED);
  }

  /** Responds to renewals on demand. */
  private final class SlowLeases implements AsyncLeases {
    @Override
    public CompletableFuture<Lease> keepAlive(LeaseId id) {
      CompletableFuture<Lease> renewal = new CompletableFuture<>();
      renewals.add(renewal);
      return renewal;
    }

    @Override
    public CompletableFuture<LeaseRevoked> revoke(LeaseId id) {
      revoked.add(id);
      return revocation;
    }

    @Override
    public CompletableFuture<LeaseRevoked> revoke(LeaseId id, KeyRange within) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Lease> grant(Duration ttl) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Lease> grant(LeaseId id, Duration ttl) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LeaseStatus> timeToLive(LeaseId id) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LeaseStatus> timeToLiveWithoutKeys(LeaseId id) {
      throw new UnsupportedOperationException();
    }
  }
}
