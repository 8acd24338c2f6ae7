package io.replistore.gateway.service;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.Term;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.kv.GetResult;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.service.members.MemberMetadata;
import io.replistore.gateway.service.members.MemberUrls;
import io.replistore.gateway.service.members.PendingMembers;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.translate.EtcdIds;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The context that all calls share.
 *
 * @param identity the cluster and member IDs
 * @param term the current Raft term; cheap enough for each watch event
 * @param blocking runs blocking calls; may reject tasks
 * @param backups runs calls that last as long as a client reads; may reject tasks
 * @param progressInterval the idle time after which a watch sends a progress notification
 * @param urls the members' URLs
 * @param metadata member metadata shared between gateways
 * @param pendingMembers announced members that have not joined yet
 * @param authenticator authenticates users
 * @param leaseLists lists all leases
 * @param lastSnapshot when a client last downloaded a complete snapshot; null before the first one
 */
public record GatewayContext(
    EtcdIds identity,
    Supplier<Term> term,
    Executor blocking,
    Executor backups,
    Duration progressInterval,
    MemberUrls urls,
    MemberMetadata metadata,
    PendingMembers pendingMembers,
    Authenticator authenticator,
    LeaseLists leaseLists,
    AtomicReference<@Nullable Instant> lastSnapshot) {
  private static final Bytes ANY_KEY = Bytes.of((byte) 0);

  public ResponseHeader header(Header header) {
    return identity.header(header);
  }

  /** A header with this member's current state. */
  public ResponseHeader header(Caller caller) {
    StoreStatus status = caller.store().status();
    return identity.header(status.revision(), status.term());
  }

  /**
   * A header that reads only the revision. It is available immediately, so the client's next write
   * has a later revision.
   */
  public CompletableFuture<Header> position(Caller caller) {
    return caller.direct().kv().get(ANY_KEY, o -> o.serializable()).thenApply(GetResult::header);
  }

  /** Completes when there is a leader, or fails after the request timeout. */
  public CompletableFuture<GetResult> led(Caller caller) {
    return caller.async().kv().get(ANY_KEY, caller::limited);
  }

  /** Runs {@code call} on a thread that may block. */
  public <T> CompletableFuture<T> blocking(Supplier<T> call) {
    return on(blocking, call);
  }

  public static <T> CompletableFuture<T> on(Executor executor, Supplier<T> call) {
    try {
      return CompletableFuture.supplyAsync(call, executor);
    } catch (RejectedExecutionException e) {
      throw EtcdStatus.TOO_MANY_REQUESTS.exception();
    }
  }
}
