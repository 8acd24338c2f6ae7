package io.replistore.raft.internal.membership;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.engine.state.LocalAttributes;
import io.replistore.raft.internal.context.LeaderCalls;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Member attributes. Each member keeps its own in memory and returns them on request. They are not
 * in the log, so updates are free and older releases need not support them.
 */
public final class MemberAttributes {
  private final Members members;
  private final LeaderCalls calls;
  private final Duration timeout;
  private final LocalAttributes own = new LocalAttributes();
  private final Map<MemberId, Map<String, String>> received = new ConcurrentHashMap<>();

  public MemberAttributes(MemberContext context) {
    members = context.members();
    calls = context.calls();
    timeout = context.config().electionTimeout();
  }

  public Map<String, String> own() {
    return own.all();
  }

  void set(String name, String value) {
    own.set(name, value);
  }

  /** The attributes of {@code member}, or the last known ones if it does not respond. */
  Map<String, String> of(MemberId member) {
    if (member.equals(members.self())) {
      return own();
    }
    try {
      received.put(member, query(member).get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      // The member is unreachable, or its release does not know this request.
    }
    received.keySet().removeIf(id -> !members.contains(id));
    return received.getOrDefault(member, Map.of());
  }

  private CompletableFuture<Map<String, String>> query(MemberId member) {
    return calls
        .call(member, RpcCodec.Kind.ATTRIBUTES, new byte[0], timeout)
        .thenApply(
            response ->
                response instanceof RpcCodec.Response.Done done
                    ? Map.copyOf(RpcCodec.decodeAttributes(done.payload().bytes()))
                    : received.getOrDefault(member, Map.of()));
  }
}
