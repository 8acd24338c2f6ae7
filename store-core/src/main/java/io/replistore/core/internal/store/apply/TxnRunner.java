package io.replistore.core.internal.store.apply;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.value.RangePage;
import io.replistore.core.internal.store.mvcc.read.CompareEvaluator;
import io.replistore.core.internal.store.mvcc.read.KeyReader;
import io.replistore.core.internal.store.mvcc.read.RangeReader;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Executes a transaction in three steps, as etcd does: evaluate all compares, including nested
 * compares, against the initial state; validate every operation on the chosen path against that
 * same state; then run the operations in order, each seeing the earlier operations. A transaction
 * is therefore rejected before its first change. This class runs read-only transactions.
 */
public class TxnRunner {
  private final KeyReader reader;
  private final LongFunction<Header> headers;
  private final ResponseSize meter;

  /**
   * A runner for one transaction on the state of {@code reader}.
   *
   * @param headers creates the header for a revision
   * @param meter rejects a response that is too large
   */
  public TxnRunner(KeyReader reader, LongFunction<Header> headers, ResponseSize meter) {
    this.reader = reader;
    this.headers = headers;
    this.meter = meter;
  }

  /** The branch chosen by the compares, including the branches of nested transactions. */
  record Path(boolean succeeded, List<Step> steps) {
    /** The operations at all depths, in execution order. */
    List<Op> ops() {
      List<Op> ops = new ArrayList<>();
      addTo(ops);
      return ops;
    }

    private void addTo(List<Op> ops) {
      for (Step step : steps) {
        if (step.nested() != null) {
          step.nested().addTo(ops);
        } else {
          ops.add(step.op());
        }
      }
    }
  }

  record Step(Op op, @Nullable Path nested) {}

  /**
   * Executes {@code request}.
   *
   * @throws io.replistore.api.error.RequestException if the transaction is rejected, in which case
   *     nothing changed
   */
  public final TxnResult run(TxnRequest request) {
    Path path = decide(request);
    path.ops().forEach(this::check);
    return execute(path);
  }

  final Path decide(TxnRequest request) {
    boolean succeeded = CompareEvaluator.allHold(reader, request.compares());
    List<Step> steps = new ArrayList<>();
    for (Op op : succeeded ? request.success() : request.failure()) {
      steps.add(new Step(op, op instanceof Op.Nested nested ? decide(nested.request()) : null));
    }
    return new Path(succeeded, steps);
  }

  final void check(Op op) {
    if (op instanceof Op.Range range) {
      range.options().read().atRevision().map(Revision::value).ifPresent(reader::checkReadable);
    } else {
      checkChange(op);
    }
  }

  final TxnResult execute(Path path) {
    List<OpResult> results = new ArrayList<>();
    for (Step step : path.steps()) {
      results.add(
          switch (step.op()) {
            case Op.Nested _ -> execute(Objects.requireNonNull(step.nested()));
            case Op.Range range -> range(range);
            case Op.Put _, Op.Delete _ -> change(step.op());
          });
    }
    return new TxnResult(header(), path.succeeded(), results);
  }

  private RangeResult range(Op.Range op) {
    RangePage page = RangeReader.read(reader, op.range(), op.options(), meter);
    return new RangeResult(header(), page.keyValues(), page.more(), page.count());
  }

  /** The response header at this point of the transaction. */
  final Header header() {
    return headers.apply(reader.revision());
  }

  /** Checks a put or delete against the state before the transaction. */
  void checkChange(Op op) {
    throw new IllegalStateException("a read-only transaction cannot contain " + op);
  }

  OpResult change(Op op) {
    throw new IllegalStateException("a read-only transaction cannot contain " + op);
  }
}
