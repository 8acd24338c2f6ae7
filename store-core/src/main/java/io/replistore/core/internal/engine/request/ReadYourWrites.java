package io.replistore.core.internal.engine.request;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.Lease;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.RevisionGate;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * Delays responses from another member until this member has reached their revision. After a
 * response, every later read on this member, even a serializable one, sees at least that revision,
 * and the revisions in a member's responses never decrease. Responses from this member are already
 * readable here.
 *
 * <p>If this member does not reach the revision before the timeout, the request fails instead. If
 * the member stops in the meantime, the response is returned anyway, because no later response from
 * this member can contradict that response.
 *
 * @param gate belongs to the member {@code self}
 */
public record ReadYourWrites(MemberId self, RevisionGate gate, Ticker ticker) {
  private static final long NO_REVISION = 0;

  /**
   * Returns {@code given}, the outcome of a write, when this member has reached the write's
   * revision; fails with an {@link IndeterminateException} if that takes longer than {@code
   * timeout}.
   */
  public CompletableFuture<Outcome> outcome(Outcome.Done given, Duration timeout) {
    return hold(
        CompletableFuture.completedFuture(given),
        timeout,
        outcome -> needed(given.result()),
        late ->
            new IndeterminateException(
                "the write was committed, but this member did not apply it before the timeout",
                given.result().header().revision(),
                late));
  }

  /**
   * Returns the result of {@code question} when this member has reached the result's revision;
   * fails with a {@link DeadlineExceededException} if that takes longer than {@code timeout} from
   * now.
   */
  public <T extends Result> CompletableFuture<T> result(
      CompletableFuture<T> question, Duration timeout) {
    return hold(question, timeout, this::needed, late -> late);
  }

  /**
   * Returns the renewed lease once this member has reached the response's revision, but after
   * {@code timeout} at the latest, because the caller must learn in time that its lease is still
   * alive.
   *
   * <p>Another member's response gets this member's revision: a leader renews while its apply lags.
   *
   * @param readable the newest revision that reads return here; the gate reaches that revision a
   *     moment later
   */
  public CompletableFuture<Lease> renewal(
      CompletableFuture<Lease> renewed, Duration timeout, LongSupplier readable) {
    return renewed.thenCompose(lease ->
        lease.header().member().equals(self)
            ? renewed
            : gate.await(revision(lease), timeout)
                .handle((done, late) -> atRevision(lease, readable.getAsLong())));
  }

  private static Lease atRevision(Lease lease, long here) {
    Header reported = lease.header();
    return new Lease(
        new Header(reported.member(), Revision.of(here), reported.term()), lease.id(), lease.ttl());
  }

  /** The revision that this member must reach before returning {@code result}. */
  private long needed(Result result) {
    return result.header().member().equals(self) ? NO_REVISION : revision(result);
  }

  private static long revision(Result result) {
    return result.header().revision().value();
  }

  private <T> CompletableFuture<T> hold(
      CompletableFuture<T> response,
      Duration timeout,
      ToLongFunction<T> revision,
      UnaryOperator<StoreException> whenLate) {
    long begin = ticker.nanos();
    return response.thenCompose(given -> {
      long needed = revision.applyAsLong(given);
      if (gate.current() >= needed) {
        return response;
      }
      return gate.await(needed, timeout, begin)
          .handle((done, failure) -> {
            if (failure != null && failure.getCause() instanceof DeadlineExceededException late) {
              throw whenLate.apply(late);
            }
            return given;
          });
    });
  }
}
