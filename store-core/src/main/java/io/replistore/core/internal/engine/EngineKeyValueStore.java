package io.replistore.core.internal.engine;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.internal.UncountedRanges;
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
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.request.RequestProposer;
import io.replistore.core.internal.frontend.BlockingCalls;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.RangeStream;
import io.replistore.core.internal.frontend.RequestValidator;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The key-value calls, blocking on the caller's thread. */
final class EngineKeyValueStore implements KeyValueStore {
  private final LocalReader reader;
  private final RequestProposer requests;

  EngineKeyValueStore(LocalReader reader, RequestProposer requests) {
    this.reader = reader;
    this.requests = requests;
  }

  @Override
  public PutResult put(Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
    RequestValidator.checkValueIsGiven(value);
    return BlockingCalls.forWrite(
        requests.put((Op.Put) Op.put(key, value, options)), PutResult.class);
  }

  @Override
  public PutResult touch(Bytes key, UnaryOperator<PutOptions> options) {
    return BlockingCalls.forWrite(requests.put((Op.Put) Op.touch(key, options)), PutResult.class);
  }

  @Override
  public GetResult get(Bytes key, UnaryOperator<GetOptions> options) {
    requests.validator().checkGet(key);
    GetOptions chosen = options.apply(GetOptions.DEFAULT);
    return reader
        .timings()
        .measure(
            Operation.GET,
            () -> {
              awaitReady(chosen);
              return reader.get(key, chosen);
            });
  }

  private void awaitReady(GetOptions options) {
    BlockingCalls.forRead(reader.whenReady(options), reader.timeout(options));
  }

  @Override
  public RangeResult range(KeyRange range, UnaryOperator<RangeOptions> options) {
    requests.validator().checkRange(range);
    RangeOptions chosen = options.apply(RangeOptions.DEFAULT);
    return reader
        .timings()
        .measure(
            Operation.RANGE,
            () -> {
              awaitReady(chosen.read());
              return reader.range(range, chosen);
            });
  }

  @Override
  public Stream<KeyValue> stream(KeyRange range, UnaryOperator<RangeOptions> options) {
    requests.validator().checkRange(range);
    RangeOptions chosen = options.apply(RangeOptions.DEFAULT);
    RangeStream.checkOptions(chosen);
    awaitReady(chosen.read());
    return reader.stream(range, chosen);
  }

  @Override
  public DeleteResult delete(KeyRange range, UnaryOperator<DeleteOptions> options) {
    return BlockingCalls.forWrite(
        requests.delete(range, options.apply(DeleteOptions.DEFAULT)), DeleteResult.class);
  }

  @Override
  public CompactResult compact(Revision revision, UnaryOperator<CompactOptions> options) {
    return BlockingCalls.forWrite(
        requests.compact(revision, options.apply(CompactOptions.DEFAULT)), CompactResult.class);
  }

  /** The same calls with futures, whose dependent actions run on {@code callbacks}. */
  AsyncKeyValueStore async(Callbacks callbacks) {
    return new Async(callbacks);
  }

  private final class Async implements AsyncKeyValueStore, UncountedRanges {
    private final Callbacks callbacks;

    Async(Callbacks callbacks) {
      this.callbacks = callbacks;
    }

    @Override
    public CompletableFuture<PutResult> put(
        Bytes key, Bytes value, UnaryOperator<PutOptions> options) {
      RequestValidator.checkValueIsGiven(value);
      return callbacks.afterWrite(
          () -> requests.put((Op.Put) Op.put(key, value, options)), PutResult.class);
    }

    @Override
    public CompletableFuture<PutResult> touch(Bytes key, UnaryOperator<PutOptions> options) {
      return callbacks.afterWrite(
          () -> requests.put((Op.Put) Op.touch(key, options)), PutResult.class);
    }

    @Override
    public CompletableFuture<GetResult> get(Bytes key, UnaryOperator<GetOptions> options) {
      requests.validator().checkGet(key);
      GetOptions chosen = options.apply(GetOptions.DEFAULT);
      return reader
          .timings()
          .measureLater(
              Operation.GET,
              () ->
                  callbacks.after(
                      () -> reader.whenReady(chosen), ready -> reader.get(key, chosen)));
    }

    @Override
    public CompletableFuture<RangeResult> range(
        KeyRange range, UnaryOperator<RangeOptions> options) {
      return range(range, options, true);
    }

    @Override
    public CompletableFuture<RangeResult> uncountedRange(KeyRange range, RangeOptions options) {
      return range(range, _ -> options, false);
    }

    private CompletableFuture<RangeResult> range(
        KeyRange range, UnaryOperator<RangeOptions> options, boolean countsAll) {
      requests.validator().checkRange(range);
      RangeOptions chosen = options.apply(RangeOptions.DEFAULT);
      return reader
          .timings()
          .measureLater(
              Operation.RANGE,
              () ->
                  callbacks.afterUsing(
                      () -> reader.whenReady(chosen.read()),
                      (ready, use) -> reader.range(range, chosen, countsAll, use)));
    }

    @Override
    public CompletableFuture<DeleteResult> delete(
        KeyRange range, UnaryOperator<DeleteOptions> options) {
      return callbacks.afterWrite(
          () -> requests.delete(range, options.apply(DeleteOptions.DEFAULT)), DeleteResult.class);
    }

    @Override
    public CompletableFuture<CompactResult> compact(
        Revision revision, UnaryOperator<CompactOptions> options) {
      return callbacks.afterWrite(
          () -> requests.compact(revision, options.apply(CompactOptions.DEFAULT)),
          CompactResult.class);
    }
  }
}
