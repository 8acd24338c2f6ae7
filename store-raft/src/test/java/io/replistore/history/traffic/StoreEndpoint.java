package io.replistore.history.traffic;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.Watcher;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A store in this JVM. */
public record StoreEndpoint(Incarnation incarnation, ReplicatedStore store) implements Endpoint {

  @Override
  public Result execute(Request request, Duration timeout) {
    if (request instanceof Request.Kv kv) {
      return execute(kv.op(), timeout);
    }
    if (request instanceof Request.Stream stream) {
      return stream(stream.range());
    }
    if (request instanceof Request.Compact compact) {
      return store
          .kv()
          .compact(
              compact.revision(),
              o -> compact.physically() ? o.physically().timeout(timeout) : o.timeout(timeout));
    }
    if (request instanceof Request.Grant grant) {
      return store.leases().grant(grant.ttl());
    }
    if (request instanceof Request.KeepAlive keepAlive) {
      return store.leases().keepAlive(keepAlive.lease());
    }
    if (request instanceof Request.TimeToLive timeToLive) {
      return store.leases().timeToLive(timeToLive.lease());
    }
    return store.leases().revoke(((Request.Revoke) request).lease());
  }

  private Result execute(Op op, Duration timeout) {
    if (op instanceof Op.Put put) {
      return store.kv().put(put.key(), put.value(), o -> put.options().timeout(timeout));
    }
    if (op instanceof Op.Range range) {
      return store.kv().range(range.range(), o -> range.options().timeout(timeout));
    }
    if (op instanceof Op.Delete delete) {
      return store.kv().delete(delete.range(), o -> delete.options().timeout(timeout));
    }
    TxnRequest txn = ((Op.Nested) op).request();
    return store
        .txn()
        .when(txn.compares().toArray(Compare[]::new))
        .then(txn.success().toArray(Op[]::new))
        .orElse(txn.failure().toArray(Op[]::new))
        .commit(o -> o.timeout(timeout));
  }

  private RangeResult stream(Op.Range range) {
    try (Stream<KeyValue> entries = store.kv().stream(range.range(), o -> range.options())) {
      List<KeyValue> all = entries.toList();
      StoreStatus status = store.status();
      Revision revision = range.options().read().atRevision().orElseThrow();
      Header header = new Header(status.member(), revision, status.term());
      return new RangeResult(header, all, false, all.size());
    }
  }

  @Override
  public long revision() {
    return store.status().revision().value();
  }

  @Override
  public Watching watch(KeyRange range, WatchOptions options, WatchListener listener) {
    Watcher watcher = store.watch().watch(range, o -> options, listener);
    return new Watching() {
      @Override
      public void requestProgress() {
        watcher.requestProgress();
      }

      @Override
      public void close() {
        watcher.close();
      }
    };
  }

  @Override
  public Optional<Coordination> coordination() {
    return Optional.of(store.coordination());
  }

  @Override
  public Header backup(Path file) {
    return store.maintenance().backup(file).header();
  }

  @Override
  public MemberEnd end() {
    RangeResult all = store.kv().range(KeyRange.all(), RangeOptions::serializable);
    return new MemberEnd(all.keyValues(), store.maintenance().hash(all.revision()));
  }
}
