package io.replistore.core.internal.frontend.scope;

import io.replistore.api.KeyRange;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.recipes.runtime.Origin.Bound;

/**
 * Converts the keys in requests from keys of a namespace to whole keys, except in {@link
 * BoundParts}.
 */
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
    KeyRange range = prefix.whole(compare.range());
    return switch (compare) {
      case Compare.OfNumber(_, var target, var operator, long operand) ->
          new Compare.OfNumber(range, target, operator, operand);
      case Compare.OfValue(_, var operator, var operand) ->
          new Compare.OfValue(range, operator, operand);
      case Compare.Guard guard -> guard;
    };
  }

  Op op(Op op) {
    return switch (op) {
      case Op.Put(var key, var value, var options) -> new Op.Put(prefix.whole(key), value, options);
      case Op.Range(var range, var options) -> new Op.Range(prefix.whole(range), options);
      case Op.Delete(var range, var options) -> new Op.Delete(prefix.whole(range), options);
      case Op.Nested(var request) -> Bound.in(op) == null ? new Op.Nested(txn(request)) : op;
    };
  }
}
