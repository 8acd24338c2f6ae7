package io.replistore.core.internal.engine.request;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.frontend.RangeStream;
import io.replistore.core.internal.store.apply.TxnRunner;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.ReadView;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.RangeReader.PageSize;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Executes reads in two steps. First, {@link #whenReady} completes when this member may serve the
 * read, without blocking a thread. Then the caller runs the read on a thread of its choice, against
 * one immutable state.
 */
public final class LocalReader {
  private static final CompletableFuture<Void> READY = CompletableFuture.completedFuture(null);

  private final LocalState state;
  private final MvccStore store;
  private final ReadBarrier barrier;
  private final ClusterState cluster;
  private final Duration defaultTimeout;

  public LocalReader(
      LocalState state, ReadBarrier barrier, ClusterState cluster, Duration defaultTimeout) {
    this.state = state;
    this.store = state.store();
    this.barrier = barrier;
    this.cluster = cluster;
    this.defaultTimeout = defaultTimeout;
  }

  public LatencyRecorder timings() {
    return state.timings();
  }

  public Duration timeout(GetOptions options) {
    return options.timeout().orElse(defaultTimeout);
  }

  /** Completes when this member may serve a read with {@code options}. */
  public CompletableFuture<Void> whenReady(GetOptions options) {
    Revision notOlderThan = options.notOlderThan().orElse(Revision.ZERO);
    return whenReady(options.consistency(), notOlderThan, timeout(options));
  }

  /**
   * Completes when this member may serve a read of {@code consistency}, and has reached {@code
   * notOlderThan}.
   */
  public CompletableFuture<Void> whenReady(
      ReadConsistency consistency, Revision notOlderThan, Duration timeout) {
    long revision = notOlderThan.value();
    if (revision == 0) {
      return whenReady(consistency, timeout);
    }
    long begin = state.ticker().nanos();
    return whenReady(consistency, timeout)
        .thenCompose(done ->
            store.revision() >= revision
                ? READY
                : state.gate().awaitRead(revision, timeout, begin));
  }

  /** Completes when this member may serve a read of {@code consistency}. */
  public CompletableFuture<Void> whenReady(ReadConsistency consistency, Duration timeout) {
    StoreException rejection = state.serving().rejection();
    if (rejection != null) {
      return CompletableFuture.failedFuture(rejection);
    }
    return consistency == ReadConsistency.SERIALIZABLE ? READY : barrier.await(timeout);
  }

  public GetResult get(Bytes key, GetOptions options) {
    if (options.atRevision().isEmpty()) {
      long revision = store.revision();
      KeyValue cached = store.cached(key, revision);
      if (cached != null) {
        state.serving().checkReadable(revision);
        return new GetResult(header(revision), cached);
      }
    }
    return state.read(view -> get(view, key, options));
  }

  private GetResult get(ReadView view, Bytes key, GetOptions options) {
    Header header = header(view.revision());
    if (options.atRevision().isPresent()) {
      long at = options.atRevision().get().value();
      view.checkReadable(at);
      return new GetResult(header, view.keyValueAt(key, at));
    }
    KeyValue found = view.keyValue(key);
    if (found != null) {
      store.remember(found, view.revision());
    }
    return new GetResult(header, found);
  }

  public RangeResult range(KeyRange range, RangeOptions options) {
    return range(range, options, true, response -> {});
  }

  /**
   * Reads the range and passes the response to {@code use} before releasing its memory budget.
   *
   * @param countsAll whether to count the keys beyond the limit
   */
  public RangeResult range(
      KeyRange range, RangeOptions options, boolean countsAll, Consumer<RangeResult> use) {
    return state
        .responses()
        .give(meter -> state.read(view -> range(view, range, options, meter, countsAll)), use);
  }

  private RangeResult range(
      ReadView view, KeyRange range, RangeOptions options, ResponseSize meter, boolean countsAll) {
    RangePage page = RangeReader.read(view, range, options, meter, countsAll);
    return new RangeResult(header(view.revision()), page.keyValues(), page.more(), page.count());
  }

  /** The first entries of {@code range} at {@code at}, not counting the others. */
  private RangePage page(KeyRange range, RangeOptions options, long at) {
    StoreLimits limits = state.limits();
    int entries = (int) Math.min(options.limit(), limits.pageEntriesMax());
    PageSize size = new PageSize(entries, limits.pageBytesMax());
    return state.read(view -> RangeReader.readPage(view, range, options, at, size));
  }

  /** The revision that {@code options} select. Throws if that revision cannot be read. */
  private long pinnedRevision(GetOptions options) {
    return state.read(view -> {
      long at = options.atRevision().map(Revision::value).orElse(view.revision());
      view.checkReadable(at);
      return at;
    });
  }

  public TxnResult txn(TxnRequest request) {
    return txn(request, response -> {});
  }

  /** Also passes the response to {@code use} before releasing its memory budget. */
  public TxnResult txn(TxnRequest request, Consumer<TxnResult> use) {
    return state
        .responses()
        .give(
            meter -> state.read(view -> new TxnRunner(view, this::header, meter).run(request)),
            use);
  }

  public Header header(long revision) {
    return new Header(state.self(), Revision.of(revision), cluster.term());
  }

  /** Streams {@code range} page by page, at one revision. */
  public Stream<KeyValue> stream(KeyRange range, RangeOptions options) {
    long revision = pinnedRevision(options.read());
    return RangeStream.open(range, options, rest -> page(rest, options, revision));
  }
}
