package io.replistore.core.internal.store.apply;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutOptions.LeaseMode;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.MvccWriter;
import io.replistore.core.internal.store.mvcc.read.KeyReader.Found;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Executes the puts, deletes and transactions of one request. If no caller awaits the response,
 * nothing is read for a response: the results have no entries and are discarded.
 */
final class RequestApplier extends TxnRunner {
  private final MvccWriter writer;
  private final Leases leases;
  private final boolean awaited;

  /** What puts need of the lease table. The defaults are for a replay, which changes nothing. */
  interface Leases {
    /** The leases at that time are unknown but irrelevant: the original passed this check. */
    default boolean exists(LeaseId id) {
      return true;
    }

    /** Grants the lease of a key with a TTL. */
    LeaseId grantForKey(long ttlMillis);

    /** The TTL that the history keeps for a put on this lease; zero for none. */
    default long ttlToRecord(LeaseId id) {
      return 0;
    }

    /** A put has attached a key that did not have this lease before. */
    default void onAttached(LeaseId id) {}
  }

  RequestApplier(MvccWriter writer, Leases leases, LongFunction<Header> headers, boolean awaited) {
    super(writer, headers, ResponseSize.unlimited());
    this.writer = writer;
    this.leases = leases;
    this.awaited = awaited;
  }

  /** Executes a transaction. A rejection comes before the first change. */
  Result txn(TxnRequest request, long responseBytesMax, FormerRules former) {
    Path path = decide(request);
    List<Op> ops = path.ops();
    ops.forEach(this::check);
    ResponseSizer.check(writer, ops, responseBytesMax, former);
    if (awaited) {
      return execute(path);
    }
    ops.stream().filter(op -> !(op instanceof Op.Range)).forEach(this::change);
    return new Outcome.Acknowledged(header());
  }

  @Override
  void checkChange(Op op) {
    switch (op) {
      case Op.Put put -> checkPut(put, writer.latest(put.key()));
      case Op.Delete _, Op.Range _, Op.Nested _ -> {}
    }
  }

  @Override
  OpResult change(Op op) {
    return switch (op) {
      case Op.Put put -> doPut(put, writer.latest(put.key()));
      case Op.Delete delete -> delete(delete, ResponseSize.unlimited());
      case Op.Range _, Op.Nested _ -> throw new IllegalArgumentException("not a put or a delete");
    };
  }

  /** Validates and executes a put outside a transaction. */
  PutResult put(Op.Put put) {
    IndexEntry previous = writer.latest(put.key());
    checkPut(put, previous);
    return doPut(put, previous);
  }

  private void checkPut(Op.Put put, @Nullable IndexEntry previous) {
    PutOptions options = put.options();
    boolean keeps = put.value() == null || options.leaseMode() == LeaseMode.KEEP;
    if (options.leaseMode() == LeaseMode.ATTACH && !leases.exists(options.lease())) {
      throw new LeaseNotFoundException(options.lease());
    }
    if (keeps && previous == null) {
      throw new KeyNotFoundException(put.key());
    }
  }

  private PutResult doPut(Op.Put put, @Nullable IndexEntry previous) {
    KeyValue before =
        awaited && put.options().previous() && previous != null
            ? writer.keyValue(new Found(put.key(), previous))
            : null;
    LeaseId lease = newLease(put.options(), previous);
    writer.put(put.key(), newValue(put, previous), lease, leases.ttlToRecord(lease), previous);
    return new PutResult(header(), before);
  }

  private Bytes newValue(Op.Put put, @Nullable IndexEntry previous) {
    Bytes given = put.value();
    if (given != null) {
      return given;
    }
    if (previous == null) {
      throw new IllegalStateException("the key does not exist, although that was checked");
    }
    return writer.keyValue(new Found(put.key(), previous)).value();
  }

  private LeaseId newLease(PutOptions options, @Nullable IndexEntry previous) {
    LeaseId before = previous == null ? LeaseId.NONE : LeaseId.of(previous.lease());
    return switch (options.leaseMode()) {
      case DETACH -> LeaseId.NONE;
      case KEEP -> before;
      case RENEW -> throw new IllegalArgumentException("a touch was not resolved before the log");
      case TTL -> leases.grantForKey(options.ttl().orElseThrow().toMillis());
      case ATTACH -> {
        if (!options.lease().equals(before)) {
          leases.onAttached(options.lease());
        }
        yield options.lease();
      }
    };
  }

  DeleteResult delete(Op.Delete delete, long responseBytesMax) {
    return delete(
        delete,
        delete.options().previous()
            ? new ResponseSize(responseBytesMax)
            : ResponseSize.unlimited());
  }

  private DeleteResult delete(Op.Delete delete, ResponseSize meter) {
    if (!delete.options().previous()) {
      long count = writer.delete(delete.range());
      return new DeleteResult(header(), count, List.of());
    }
    boolean reported = awaited && delete.options().previous();
    List<Found> found = writer.find(delete.range(), reported, meter);
    List<KeyValue> previous = new ArrayList<>();
    if (reported) {
      found.forEach(each -> previous.add(writer.keyValue(each)));
    }
    writer.delete(found);
    return new DeleteResult(header(), found.size(), previous);
  }
}
