package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import java.util.Objects;
import java.util.Optional;

/** A model of a single key's value, with get, put, delete and compare-and-set. */
final class RegisterModel {
  private RegisterModel() {}

  /**
   * The value after an operation on a key that had {@code value}; null if the response is
   * impossible. An operation without a response matches any state.
   */
  static Optional<Bytes> step(Operation operation, Optional<Bytes> value) {
    Op op = ((Request.Kv) operation.request()).op();
    if (op instanceof Op.Put put) {
      return Optional.of(put.value());
    }
    if (op instanceof Op.Delete) {
      return Optional.empty();
    }
    if (op instanceof Op.Range) {
      return !operation.isOk() || value(operation.result()).equals(value) ? value : null;
    }
    return putIf(operation, ((Op.Nested) op), value);
  }

  private static Optional<Bytes> putIf(Operation operation, Op.Nested op, Optional<Bytes> value) {
    Compare.OfValue compare = (Compare.OfValue) op.request().compares().get(0);
    Op.Put put = (Op.Put) op.request().success().get(0);
    boolean holds = value.isPresent() && compare.operand().equals(value.get());
    if (operation.isOk()) {
      TxnResult result = (TxnResult) operation.result();
      if (result.succeeded() != holds || (!holds && !value(result.range(0)).equals(value))) {
        return null;
      }
    }
    return holds ? Optional.of(put.value()) : value;
  }

  private static Optional<Bytes> value(Object result) {
    return Optional.ofNullable(((RangeResult) result).first()).map(KeyValue::value);
  }

  /** The key that an operation accesses. */
  static Bytes key(Operation operation) {
    Op op = ((Request.Kv) operation.request()).op();
    if (op instanceof Op.Put put) {
      return put.key();
    }
    if (op instanceof Op.Range range) {
      return range.range().start();
    }
    if (op instanceof Op.Delete delete) {
      return delete.range().start();
    }
    return Objects.requireNonNull(((Op.Nested) op).request().compares().get(0)).range().start();
  }
}
