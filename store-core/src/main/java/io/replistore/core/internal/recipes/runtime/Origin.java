package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The scope of a recipe. The guards and operations that the recipe supplies are bound to it, so
 * that they name the same keys in every scope: namespaces pass them on unchanged, and the member or
 * client replaces them with ordinary ones for the whole keys.
 *
 * @param prefix the prefix of the scope's keys in the whole store; empty outside a namespace
 */
public record Origin(StoreIdentity store, Bytes prefix) {
  private static final Compare ALWAYS = Compare.notExists(KeyRange.none());

  /** Binds {@code compare}, which has the keys of this scope. */
  public Compare bind(Compare compare) {
    return new Bound(this, compare, null);
  }

  /**
   * Binds {@code ops}, which have the keys of this scope. Each travels as a nested transaction,
   * because a fifth kind of {@link Op} would reach every switch down to the state machine.
   */
  public List<Op> bind(List<Op> ops) {
    return ops.stream().map(op -> new Bound(this, ALWAYS, op).carrier()).toList();
  }

  /**
   * A bound compare, or the condition of the nested transaction that carries a bound operation.
   *
   * @param op that operation; null for a compare
   */
  public record Bound(Origin origin, Compare compare, @Nullable Op op) implements Compare.Guard {
    /** What {@code op} carries; null if it is any other operation, such as an altered carrier. */
    public static @Nullable Bound in(Op op) {
      return op instanceof Op.Nested(var request)
              && request.compares().size() == 1
              && request.compares().getFirst() instanceof Bound bound
              && bound.op != null
              && bound.carrier().equals(op)
          ? bound
          : null;
    }

    private Op carrier() {
      return Op.nested(TxnRequest.when(this).then(op == null ? List.of() : List.of(op)));
    }

    @Override
    public KeyRange range() {
      return compare.range();
    }

    @Override
    public Operator operator() {
      return compare.operator();
    }

    @Override
    public String toString() {
      return op == null ? compare.toString() : "a recipe's " + op.getClass().getSimpleName();
    }
  }
}
