package io.replistore.raft.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.OutcomeCodec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads the classes of the common requests while the first member of a JVM looks for its leader.
 * Otherwise the application's first requests load hundreds of classes, and later ones queue behind
 * them. The requests go to a temporary in-memory store without threads, so they reach no member and
 * count in no metric.
 */
final class RequestWarmUp {
  private static final Log log = Slf4jLog.of(RequestWarmUp.class);

  private static final AtomicBoolean HAS_RUN = new AtomicBoolean();
  private static final String KEY = "/warm-up";

  /** A range is cached by its second scan, and read from the cache by its third. */
  private static final int ROUNDS = 3;

  /** Long enough for a renewal of the lock's session. */
  private static final Duration ROUND = Duration.ofSeconds(5);

  private RequestWarmUp() {}

  static void runOnce() {
    try {
      if (!HAS_RUN.getAndSet(true)) {
        run();
      }
    } catch (RuntimeException e) {
      log.debug("cannot warm up; the first requests will be slower", e);
    }
  }

  private static void run() {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      for (int round = 0; round < ROUNDS; round++) {
        store.kv().put(KEY, "");
        store.kv().get(KEY);
        store.kv().range(KeyRange.prefix(KEY));
        store.coordination().lock("warm-up").lock(ROUND).close();
        clock.advance(ROUND);
      }
      runCodecs(store);
    }
  }

  /** The in-memory store encodes nothing, and a restarted member may have no log to replay. */
  private static void runCodecs(ReplicatedStore store) {
    Compare exists = Compare.exists(KEY);
    Op put = Op.put(KEY, "");
    TxnRequest txn = new TxnRequest(List.of(exists), List.of(put), List.of());
    TxnResult result = store.txn().when(exists).then(put).commit();
    CommandCodec.decodeEntry(CommandCodec.encode(new Command.Txn(txn, 1, 0)));
    OutcomeCodec.decode(OutcomeCodec.encode(new Outcome.Done(result)));
  }
}
