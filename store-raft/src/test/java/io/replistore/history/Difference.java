package io.replistore.history;

import io.replistore.api.KeyValue;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** How a response differs from the expected one, apart from its header. */
record Difference(Check check, String text) {

  static Check checkOf(Request request) {
    if (!(request instanceof Request.Kv kv)) {
      return Check.K10;
    }
    if (!kv.isRange()) {
      return kv.isTxn() ? Check.T1 : Check.K6;
    }
    if (kv.past().isPresent()) {
      return Check.K10;
    }
    return kv.isSerializable() ? Check.K12 : Check.K4;
  }

  static Optional<Difference> between(Request.Kv request, OpResult response, OpResult expected) {
    if (response instanceof TxnResult txn) {
      return inTxn(txn, (TxnResult) expected);
    }
    return isSame(response, expected)
        ? Optional.empty()
        : Optional.of(new Difference(checkOf(request), text(response, expected)));
  }

  private static String text(OpResult response, OpResult expected) {
    if (response instanceof RangeResult range && expected instanceof RangeResult other) {
      List<KeyValue> missing = new ArrayList<>(other.keyValues());
      missing.removeAll(range.keyValues());
      List<KeyValue> wrong = new ArrayList<>(range.keyValues());
      wrong.removeAll(other.keyValues());
      return "lacks " + Shown.of(missing) + ", should not have " + Shown.of(wrong);
    }
    return "expected " + Shown.of(expected);
  }

  private static Optional<Difference> inTxn(TxnResult response, TxnResult expected) {
    if (response.succeeded() != expected.succeeded()) {
      return Optional.of(new Difference(Check.T1, "expected succeeded=" + expected.succeeded()));
    }
    if (response.results().size() != expected.results().size()) {
      return Optional.of(new Difference(Check.T2, "expected as many results as operations"));
    }
    for (int i = 0; i < response.results().size(); i++) {
      OpResult part = response.results().get(i);
      OpResult expectedPart = expected.results().get(i);
      Optional<Difference> difference =
          part instanceof TxnResult nested
              ? inTxn(nested, (TxnResult) expectedPart)
              : inPart(part, expectedPart, i);
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  private static Optional<Difference> inPart(OpResult part, OpResult expected, int index) {
    return isSame(part, expected)
        ? Optional.empty()
        : Optional.of(
            new Difference(
                part instanceof RangeResult ? Check.T3 : Check.T4,
                "result " + index + " should be " + Shown.of(expected)));
  }

  private static boolean isSame(OpResult response, OpResult expected) {
    if (response instanceof RangeResult range && expected instanceof RangeResult other) {
      return range.keyValues().equals(other.keyValues())
          && range.count() == other.count()
          && range.more() == other.more();
    }
    if (response instanceof PutResult put && expected instanceof PutResult other) {
      return Objects.equals(put.previous(), other.previous());
    }
    return response instanceof DeleteResult delete
        && expected instanceof DeleteResult other
        && delete.deleted() == other.deleted()
        && delete.previous().equals(other.previous());
  }
}
