package io.replistore.client.internal.request;

import io.replistore.api.internal.ExtensionNames;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Position;
import io.replistore.core.internal.common.time.Ages;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Adds a gateway's ages to this client's own, which begin only with its start. */
public final class ServerAges implements Ages {
  private final Ages own;
  private final Calls calls;
  private final Position position;
  private final Ticker ticker;
  private final Duration timeout;
  private final FetchedAges fetched;
  private final Map<Duration, Reply> replies = new ConcurrentHashMap<>();

  private record Reply(long revision, long epoch, Deadline valid) {}

  public ServerAges(Ages own, Calls calls, Position position, Ticker ticker, Duration timeout) {
    this.own = own;
    this.calls = calls;
    this.position = position;
    this.ticker = ticker;
    this.timeout = timeout;
    this.fetched =
        new FetchedAges(
            (after, deadline) ->
                BlockingWaits.result(
                    Questions.ask(calls, ExtensionNames.AGES_AFTER, after.toString(), deadline)),
            position,
            ticker);
  }

  @Override
  public void record(long revision) {
    own.record(revision);
  }

  @Override
  public long newestOlderThan(Duration age) {
    replies.values().removeIf(old -> old.valid().isOver() || old.epoch() != position.epoch());
    Reply reply = replies.get(age);
    if (reply == null) {
      reply = ask(Duration.ofNanos(Nanos.of(age)));
      replies.put(age, reply);
    }
    return Math.max(
        own.newestOlderThan(age), reply.epoch() == position.epoch() ? reply.revision() : 0);
  }

  @Override
  public Duration ageOf(long revision) {
    Duration remote = fetched.ageOf(revision);
    Duration local = own.ageOf(revision);
    return remote.compareTo(local) > 0 ? remote : local;
  }

  private Reply ask(Duration age) {
    long epoch = position.epoch();
    CompletableFuture<Long> revision =
        Questions.ask(
                calls,
                ExtensionNames.OLDER_THAN,
                Long.toString(age.toMillis() + 1),
                Deadline.after(timeout, ticker))
            .thenApply(reply -> reply.map(Long::parseLong).orElse(0L))
            .exceptionally(failure -> 0L); // That only retains messages for longer.
    return new Reply(
        BlockingWaits.result(revision),
        epoch,
        Deadline.after(age.dividedBy(RevisionAges.RESOLUTION), ticker));
  }
}
