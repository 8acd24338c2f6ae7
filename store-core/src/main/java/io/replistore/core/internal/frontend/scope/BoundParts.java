package io.replistore.core.internal.frontend.scope;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.recipes.runtime.Origin;
import io.replistore.core.internal.recipes.runtime.Origin.Bound;
import io.replistore.core.internal.recipes.runtime.StoreIdentity;
import java.util.function.Predicate;

/**
 * Replaces the guards and operations that are bound to an {@link Origin} with ordinary ones for the
 * whole keys of the store, so that neither the log nor a server sees a difference.
 *
 * @param isSameStore whether a part's origin is the store that gets the request
 */
public record BoundParts(Predicate<StoreIdentity> isSameStore) {
  /** Throws {@link InvalidArgumentException} unless a recipe of the store has made each part. */
  public TxnRequest resolve(TxnRequest request) {
    return new TxnRequest(
        request.compares().stream().map(this::resolve).toList(),
        request.success().stream().map(this::resolve).toList(),
        request.failure().stream().map(this::resolve).toList());
  }

  private Compare resolve(Compare compare) {
    if (compare instanceof Bound bound && bound.op() == null) {
      return scopeOf(bound).compare(bound.compare());
    } else if (compare instanceof Compare.Guard) {
      throw new InvalidArgumentException(
          "guard", compare.toString(), "must be passed on exactly as a recipe has returned it");
    }
    return compare;
  }

  private Op resolve(Op op) {
    Bound bound = Bound.in(op);
    if (bound != null && bound.op() != null) {
      return scopeOf(bound).op(bound.op());
    }
    return op instanceof Op.Nested(var request) ? Op.nested(resolve(request)) : op;
  }

  private NamespacedRequests scopeOf(Bound bound) {
    Origin origin = bound.origin();
    if (!isSameStore.test(origin.store())) {
      throw new InvalidArgumentException(
          bound.op() == null ? "guard" : "operation",
          bound.toString(),
          "belongs to another store; use it on the store of its recipe, in any namespace");
    }
    return new NamespacedRequests(
        origin.prefix().isEmpty() ? KeyPrefix.NONE : new KeyPrefix(origin.prefix()));
  }
}
