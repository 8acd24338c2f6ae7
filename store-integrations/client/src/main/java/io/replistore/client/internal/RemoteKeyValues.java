package io.replistore.client.internal;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.client.internal.request.KeyValueRequests;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.RangeStream;
import io.replistore.core.internal.frontend.RequestValidator;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The key-value calls and transactions, blocking or with futures. */
record RemoteKeyValues(KeyValueRequests requests, Waits waits, StoreLimits limits)
    implements KeyValueStore {
  @Override
  public PutResult put(Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
    RequestValidator.checkValueIsGiven(value);
    return waits.write(Operation.PUT, () -> sendPut((Op.Put) Op.put(key, value, options)));
  }

  @Override
  public PutResult touch(Bytes key, UnaryOperator<PutOptions> options) {
    return waits.write(Operation.PUT, () -> sendPut((Op.Put) Op.touch(key, options)));
  }

  private CompletableFuture<PutResult> sendPut(Op.Put put) {
    return requests.put(put, waits.deadline(put.options().timeout()));
  }

  @Override
  public GetResult get(Bytes key, UnaryOperator<GetOptions> options) {
    return waits.read(Operation.GET, () -> sendGet(key, options));
  }

  private CompletableFuture<GetResult> sendGet(Bytes key, UnaryOperator<GetOptions> options) {
    requests.validator().checkGet(key);
    GetOptions chosen = options.apply(GetOptions.DEFAULT);
    return sendRange(
            KeyRange.single(key),
            all ->
                new RangeOptions(chosen, all.sort(), all.limit(), all.filter(), all.projection()))
        .thenApply(found -> new GetResult(found.header(), found.first()));
  }

  @Override
  public RangeResult range(KeyRange range, UnaryOperator<RangeOptions> options) {
    return waits.read(Operation.RANGE, () -> sendRange(range, options));
  }

  private CompletableFuture<RangeResult> sendRange(
      KeyRange range, UnaryOperator<RangeOptions> options) {
    RangeOptions chosen = options.apply(RangeOptions.DEFAULT);
    return requests.range(new Op.Range(range, chosen), waits.deadline(chosen.read().timeout()));
  }

  @Override
  public Stream<KeyValue> stream(KeyRange range, UnaryOperator<RangeOptions> options) {
    RangeOptions chosen = options.apply(RangeOptions.DEFAULT);
    RangeStream.checkOptions(chosen);
    Pages pages = new Pages(range, chosen);
    return RangeStream.open(
        range, chosen, new PageWindows(pages, limits.keyBytesMax(), chosen.sort().descending()));
  }

  /** Reads the first page at once, which fixes the revision and reports errors to the caller. */
  private final class Pages implements Function<KeyRange, RangePage> {
    private RangeOptions options;
    private @Nullable RangeResult first;

    Pages(KeyRange range, RangeOptions chosen) {
      options = chosen.limit(Math.min(chosen.limit(), limits.pageEntriesMax()));
      RangeResult page = read(range);
      first = page;
      options =
          options.serializable().atRevision(chosen.read().atRevision().orElse(page.revision()));
    }

    @Override
    public RangePage apply(KeyRange rest) {
      RangeResult page = first == null ? read(rest) : first;
      first = null;
      return new RangePage(page.keyValues(), page.more(), page.count());
    }

    /** The protocol cannot limit the bytes of a page. */
    private RangeResult read(KeyRange rest) {
      while (true) {
        try {
          return BlockingWaits.result(
              requests.page(new Op.Range(rest, options), waits.deadline(options.read().timeout())));
        } catch (ResponseTooLargeException e) {
          if (options.limit() == 1) {
            throw e;
          }
          options = options.limit(Math.max(1, options.limit() / 4));
        }
      }
    }
  }

  @Override
  public DeleteResult delete(KeyRange range, UnaryOperator<DeleteOptions> options) {
    return waits.write(Operation.DELETE, () -> sendDelete(range, options));
  }

  private CompletableFuture<DeleteResult> sendDelete(
      KeyRange range, UnaryOperator<DeleteOptions> options) {
    DeleteOptions chosen = options.apply(DeleteOptions.DEFAULT);
    return requests.delete(new Op.Delete(range, chosen), waits.deadline(chosen.timeout()));
  }

  @Override
  public CompactResult compact(Revision revision, UnaryOperator<CompactOptions> options) {
    return waits.write(Operation.COMPACT, () -> sendCompact(revision, options));
  }

  private CompletableFuture<CompactResult> sendCompact(
      Revision revision, UnaryOperator<CompactOptions> options) {
    CompactOptions chosen = options.apply(CompactOptions.DEFAULT);
    return requests.compact(revision, chosen.physical(), waits.deadline(chosen.timeout()));
  }

  TxnResult commit(TxnRequest request, TxnOptions options) {
    CompletableFuture<TxnResult> result = sendTxn(request, options);
    return request.onlyReads()
        ? waits.read(Operation.TXN, () -> result)
        : waits.write(Operation.TXN, () -> result);
  }

  CompletableFuture<TxnResult> sendTxn(TxnRequest request, TxnOptions options) {
    return requests.txn(request, options.consistency(), waits.deadline(options.timeout()));
  }

  /** The same calls with futures, whose dependent actions run on {@code callbacks}. */
  AsyncKeyValueStore async(Callbacks callbacks) {
    return new AsyncKeyValueStore() {
      @Override
      public CompletableFuture<PutResult> put(
          Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
        RequestValidator.checkValueIsGiven(value);
        return waits.later(
            Operation.PUT, callbacks, () -> sendPut((Op.Put) Op.put(key, value, options)));
      }

      @Override
      public CompletableFuture<PutResult> touch(Bytes key, UnaryOperator<PutOptions> options) {
        return waits.later(
            Operation.PUT, callbacks, () -> sendPut((Op.Put) Op.touch(key, options)));
      }

      @Override
      public CompletableFuture<GetResult> get(Bytes key, UnaryOperator<GetOptions> options) {
        return waits.later(Operation.GET, callbacks, () -> sendGet(key, options));
      }

      @Override
      public CompletableFuture<RangeResult> range(
          KeyRange range, UnaryOperator<RangeOptions> options) {
        return waits.later(Operation.RANGE, callbacks, () -> sendRange(range, options));
      }

      @Override
      public CompletableFuture<DeleteResult> delete(
          KeyRange range, UnaryOperator<DeleteOptions> options) {
        return waits.later(Operation.DELETE, callbacks, () -> sendDelete(range, options));
      }

      @Override
      public CompletableFuture<CompactResult> compact(
          Revision revision, UnaryOperator<CompactOptions> options) {
        return waits.later(Operation.COMPACT, callbacks, () -> sendCompact(revision, options));
      }
    };
  }
}
