package io.replistore.core.internal.frontend.scope;

import io.replistore.api.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;

/** Converts the keys in requests from keys of a namespace to whole keys. */
record NamespacedRequests(KeyPrefix prefix) {
  TxnRequest txn(TxnRequest request) {
    return new TxnRequest(
        request.compares().stream().map(this::compare).toList(),
        request.success().stream().map(this::op).toList(),
        request.failure().stream().map(this::op).toList());
  }

  WriteCondition condition(WriteCondition condition) {
    return new WriteCondition(
        condition.compares().stream().map(this::compare).toList(),
        condition.leases(),
        prefix.whole(condition.excluded()));
  }

  Compare compare(Compare compare) {
    if (compare instanceof Compare.OfNumber number) {
      return new Compare.OfNumber(
          prefix.whole(number.range()), number.target(), number.operator(), number.operand());
    } else if (compare instanceof Compare.OfValue value) {
      return new Compare.OfValue(prefix.whole(value.range()), value.operator(), value.operand());
    }
    throw new IllegalStateException("unknown compare");
  }

  Op op(Op op) {
    if (op instanceof Op.Put put) {
      return new Op.Put(prefix.whole(put.key()), put.value(), put.options());
    } else if (op instanceof Op.Range range) {
      return new Op.Range(prefix.whole(range.range()), range.options());
    } else if (op instanceof Op.Delete delete) {
      return new Op.Delete(prefix.whole(delete.range()), delete.options());
    } else if (op instanceof Op.Nested nested) {
      return new Op.Nested(txn(nested.request()));
    }
    throw new IllegalStateException("unknown operation");
  }
}
