package io.replistore.raft.internal.control.view;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.PeerCall;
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
final class MemberAttributes {
  private final LocalAttributes own;
  private final Map<MemberId, Map<String, String>> received = new ConcurrentHashMap<>();

  MemberAttributes(LocalAttributes own) {
    this.own = own;
  }

  void set(String name, String value) {
    own.set(name, value);
  }

  /** The attributes of {@code member}, or the last known ones if it does not respond. */
  Map<String, String> of(MemberContext context, MemberId member) {
    Members members = context.members();
    if (member.equals(members.self())) {
      return own.all();
    }
    Duration timeout = context.config().electionTimeout();
    try {
      CompletableFuture<Map<String, String>> response =
          context.calls().call(member, PeerCall.ATTRIBUTES, PeerCall.Empty.VALUE, timeout);
      received.put(member, Map.copyOf(response.get(timeout.toMillis(), TimeUnit.MILLISECONDS)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      // The member is unreachable, or its release does not know this request.
    }
    received.keySet().removeIf(id -> !members.contains(id));
    return received.getOrDefault(member, Map.of());
  }
}
