package io.replistore.core.internal.recipes.ephemeral;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates the ephemeral keys of a store or namespace, each with a session of its own. */
public record EphemeralKeys(RecipeStore store, EphemeralContext context) {
  private static final Log log = Slf4jLog.of(EphemeralKeys.class);

  /** What a compare and a put count against {@code requestBytesMax}, besides keys and values. */
  private static final int OVERHEAD_BYTES = 32;

  /** Puts the key on the caller's thread, and keeps it until the result is closed. */
  public EphemeralKey create(Bytes key, Bytes value, UnaryOperator<RegistrationOptions> options) {
    RegistrationOptions chosen = options.apply(RegistrationOptions.DEFAULT.ttl(context.ttl()));
    check(key, value, context.recipes().limits());
    boolean isStarting = chosen.retries() && isMemberWithoutLeader();
    Optional<Session> session = Optional.empty();
    try {
      Session opened = context.open().apply(EphemeralContext.sessionFor(chosen));
      session = Optional.of(opened);
      TxnResult result = put(key, value, opened, chosen.replaces());
      if (result.succeeded()) {
        StoreEphemeralKey done = new StoreEphemeralKey(store, context, key, value, chosen, session);
        done.start(opened, result.revision());
        return done;
      }
      if (!chosen.retries() || !mayBeLeftOver(key, value, isStarting)) {
        throw new KeyExistsException(key);
      }
    } catch (RuntimeException e) {
      boolean isRetried = chosen.retries() && !Thread.currentThread().isInterrupted();
      if (!isRetried || !RequestFailures.isUnreached(e)) {
        session.ifPresent(Session::close); // This also deletes the key, if it was put.
        throw e;
      }
      log.warn(
          "cannot put an ephemeral key yet; will retry key={} reason={}",
          MessageText.quoted(key.utf8()),
          MessageText.line(StoreException.describe(e)));
    }
    StoreEphemeralKey later = new StoreEphemeralKey(store, context, key, value, chosen, session);
    later.startLater();
    return later;
  }

  private boolean isMemberWithoutLeader() {
    StoreStatus status = store.status();
    return status.role() != Role.CLIENT && status.leader().isEmpty();
  }

  /**
   * Whether the existing key may be that of this process before a crash: the key has the same value
   * or may be older than this process, and no process is seen to renew its lease.
   */
  private boolean mayBeLeftOver(Bytes key, Bytes value, boolean isStarting) {
    return store
        .kv()
        .get(key)
        .find()
        .map(old ->
            context.mayBeAbandoned(old.lease())
                && (isStarting
                    || context.precedesOpen().test(old.createRevision().value())
                    || old.value().equals(value))
                && !OwnerProbe.awaitRenewals(store, old.lease(), context.ticker()))
        .orElse(true);
  }

  private TxnResult put(Bytes key, Bytes value, Session session, boolean replaces) {
    Op put = Op.put(key, value, o -> o.lease(session.lease()));
    Compare[] conditions = replaces ? new Compare[0] : new Compare[] {Compare.notExists(key)};
    try {
      return store.txn().when(conditions).then(put).commit();
    } catch (LeaseNotFoundException e) {
      throw new SessionLostException(LossReason.EXPIRED); // an outage outlasted the TTL
    }
  }

  /** Rejects on the caller's thread what the store would reject forever in the background. */
  static void check(Bytes key, Bytes value, StoreLimits limits) {
    if (key.isEmpty()) {
      throw new EmptyKeyException();
    }
    checkLimit("keyBytesMax", key.length(), limits.keyBytesMax());
    checkLimit("valueBytesMax", value.length(), limits.valueBytesMax());
    long requestBytes = 2L * key.length() + value.length() + OVERHEAD_BYTES;
    checkLimit("requestBytesMax", requestBytes, limits.requestBytesMax());
  }

  private static void checkLimit(String limit, long actual, long maximum) {
    if (actual > maximum) {
      throw new LimitExceededException(limit, actual, maximum);
    }
  }
}
