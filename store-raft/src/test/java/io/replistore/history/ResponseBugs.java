package io.replistore.history;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.ForwardingEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Stores that return wrong responses or apply requests incorrectly. */
final class ResponseBugs {
  private static final int LAG = 5;

  private ResponseBugs() {}

  /** Executes a request incorrectly. */
  private interface Wrong {
    Result execute(Endpoint target, Request request, Duration timeout);
  }

  private static UnaryOperator<Endpoint> bug(Wrong wrong) {
    return target ->
        new ForwardingEndpoint(target) {
          @Override
          public Result execute(Request request, Duration timeout) {
            return wrong.execute(target, request, timeout);
          }
        };
  }

  private static boolean isPut(Request request) {
    return request instanceof Request.Kv kv && kv.op() instanceof Op.Put;
  }

  private static boolean isRead(Request request, boolean serializable) {
    return request instanceof Request.Kv kv
        && kv.isRange()
        && kv.past().isEmpty()
        && kv.isSerializable() == serializable;
  }

  /** The response as of some revisions ago, with that older revision. */
  private static Result lagging(Endpoint target, Request request, Duration timeout) {
    Revision past = Revision.of(Math.max(1, target.revision() - LAG));
    try {
      return readAt(past, target, request, timeout);
    } catch (CompactedException e) {
      return readAt(e.compactRevision(), target, request, timeout);
    }
  }

  private static Result readAt(Revision past, Endpoint target, Request request, Duration timeout) {
    Op.Range range = (Op.Range) ((Request.Kv) request).op();
    Op.Range then = new Op.Range(range.range(), range.options().atRevision(past));
    RangeResult result = (RangeResult) target.execute(new Request.Kv(then), timeout);
    Header header = new Header(result.header().member(), past, result.term());
    return new RangeResult(header, result.keyValues(), result.more(), result.count());
  }

  static UnaryOperator<Endpoint> staleReads() {
    return bug((target, request, timeout) ->
        isRead(request, false)
            ? lagging(target, request, timeout)
            : target.execute(request, timeout));
  }

  static UnaryOperator<Endpoint> serializableGoesBack() {
    return bug((target, request, timeout) ->
        isRead(request, true)
            ? lagging(target, request, timeout)
            : target.execute(request, timeout));
  }

  static UnaryOperator<Endpoint> ignoresReadRevision() {
    return bug((target, request, timeout) -> {
      if (request instanceof Request.Kv kv && kv.past().isPresent()) {
        Op.Range now = new Op.Range(((Op.Range) kv.op()).range(), RangeOptions.DEFAULT);
        return target.execute(new Request.Kv(now), timeout);
      }
      return target.execute(request, timeout);
    });
  }

  static UnaryOperator<Endpoint> countsEntriesTwice() {
    return bug((target, request, timeout) ->
        isRead(request, false) && target.execute(request, timeout) instanceof RangeResult r
            ? new RangeResult(r.header(), r.keyValues(), r.more(), 2 * r.count())
            : target.execute(request, timeout));
  }

  static UnaryOperator<Endpoint> appliesTwice() {
    return bug((target, request, timeout) -> {
      if (isPut(request)) {
        target.execute(request, timeout);
      }
      return target.execute(request, timeout);
    });
  }

  static UnaryOperator<Endpoint> retriesUnknownOutcomes() {
    return bug((target, request, timeout) -> {
      Result result = target.execute(request, timeout);
      if (isPut(request) && result.revision().value() % 5 == 0) {
        target.execute(request, timeout);
        throw new IndeterminateException("bug");
      }
      return result;
    });
  }

  static UnaryOperator<Endpoint> rejectsAppliedWrites() {
    return bug((target, request, timeout) -> {
      Result result = target.execute(request, timeout);
      if (isPut(request) && result.revision().value() % 5 == 0) {
        throw new UnavailableException("bug");
      }
      return result;
    });
  }

  static UnaryOperator<Endpoint> losesPuts() {
    return bug((target, request, timeout) -> {
      if (isPut(request)) {
        Result read = target.execute(new Request.Kv(Op.get("none")), timeout);
        return new PutResult(read.header(), null);
      }
      return target.execute(request, timeout);
    });
  }

  static UnaryOperator<Endpoint> omitsPrevious() {
    return bug((target, request, timeout) -> {
      Result result = target.execute(request, timeout);
      return result instanceof PutResult put ? new PutResult(put.header(), null) : result;
    });
  }

  static UnaryOperator<Endpoint> losesTheEndOfTransactions() {
    return bug((target, request, timeout) -> {
      if (!(request instanceof Request.Kv kv) || !kv.isTxn()) {
        return target.execute(request, timeout);
      }
      TxnRequest txn = kv.txn();
      List<Op> ops = new ArrayList<>(txn.success());
      if (ops.size() < 2 || !(ops.get(ops.size() - 1) instanceof Op.Put)) {
        return target.execute(request, timeout);
      }
      ops.remove(ops.size() - 1);
      TxnRequest shorter = new TxnRequest(txn.compares(), ops, txn.failure());
      TxnResult result = (TxnResult) target.execute(new Request.Kv(Op.nested(shorter)), timeout);
      List<OpResult> results = new ArrayList<>(result.results());
      if (result.succeeded()) {
        results.add(new PutResult(result.header(), null));
      }
      return new TxnResult(result.header(), result.succeeded(), results);
    });
  }

  static UnaryOperator<Endpoint> ignoresConditions() {
    return bug((target, request, timeout) -> {
      if (request instanceof Request.Kv kv && kv.isTxn()) {
        TxnRequest txn = new TxnRequest(List.of(), kv.txn().success(), kv.txn().failure());
        return target.execute(new Request.Kv(Op.nested(txn)), timeout);
      }
      return target.execute(request, timeout);
    });
  }

  static UnaryOperator<Endpoint> compactsNothing() {
    return bug((target, request, timeout) ->
        request instanceof Request.Compact
            ? new CompactResult(target.execute(new Request.Kv(Op.get("none")), timeout).header())
            : target.execute(request, timeout));
  }

  static UnaryOperator<Endpoint> endsLeasesEarly() {
    return bug((target, request, timeout) -> {
      Result result = target.execute(request, timeout);
      return result instanceof Lease lease
          ? new Lease(lease.header(), lease.id(), lease.ttl().multipliedBy(3))
          : result;
    });
  }

  static UnaryOperator<Endpoint> renewsExpiredLeases() {
    return bug((target, request, timeout) -> {
      try {
        return target.execute(request, timeout);
      } catch (LeaseNotFoundException e) {
        if (request instanceof Request.KeepAlive keepAlive) {
          Result read = target.execute(new Request.Kv(Op.get("none")), timeout);
          return new Lease(read.header(), keepAlive.lease(), Duration.ofMillis(1));
        }
        throw e;
      }
    });
  }

  static UnaryOperator<Endpoint> endsLeasesKeyByKey() {
    return bug((target, request, timeout) -> {
      if (request instanceof Request.Revoke revoke) {
        Request query = new Request.TimeToLive(revoke.lease());
        LeaseStatus status = (LeaseStatus) target.execute(query, timeout);
        status.keys().stream().map(KeyRange::single).forEach(key -> delete(target, key));
      }
      return target.execute(request, timeout);
    });
  }

  private static void delete(Endpoint target, KeyRange key) {
    Op.Delete delete = new Op.Delete(key, DeleteOptions.DEFAULT);
    target.execute(new Request.Kv(delete), Duration.ofSeconds(10));
  }

  /** A put never detaches the key from its previous lease. */
  static UnaryOperator<Endpoint> neverDetaches() {
    return bug((target, request, timeout) -> {
      if (request instanceof Request.Kv kv
          && kv.op() instanceof Op.Put put
          && put.options().lease().isNone()) {
        RangeResult read = (RangeResult) target.execute(new Request.Kv(Op.get(put.key())), timeout);
        KeyValue old = read.first();
        if (old != null && !old.lease().isNone()) {
          PutOptions kept = put.options().keepLease();
          Op.Put keeping = new Op.Put(put.key(), put.value(), kept);
          return target.execute(new Request.Kv(keeping), timeout);
        }
      }
      return target.execute(request, timeout);
    });
  }
}
