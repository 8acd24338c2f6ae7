package io.replistore.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Compares a store's response with the recorded one. Both are first normalized to remove etcd's
 * quirks; the rest must be equal.
 */
final class ResponseComparison {
  /** Marks a sort without an order: etcd applies the limit before it sorts. */
  static final String LIMIT_BEFORE_SORT = "3.15";

  private final boolean limitBeforeSort;

  private final boolean breaksTiesByKey;

  private ResponseComparison(boolean limitBeforeSort, boolean breaksTiesByKey) {
    this.breaksTiesByKey = breaksTiesByKey;
    this.limitBeforeSort = limitBeforeSort;
  }

  /** Describes how {@code response} differs from the recorded one; empty if they are equal. */
  static Optional<String> difference(Step step, ObjectNode response, boolean breaksTiesByKey) {
    ObjectNode expected = step.result().deepCopy();
    ObjectNode actual = response.deepCopy();
    ResponseComparison comparison =
        new ResponseComparison(step.hangsOn(LIMIT_BEFORE_SORT), breaksTiesByKey);
    if (step.type().equals("range")) {
      comparison.normalizeRange(step.op(), expected, actual);
    } else if (step.type().equals("txn")) {
      comparison.normalizeTxn(step.op(), expected, actual, expected.path("rev").asLong());
    }
    return firstDifference("", expected, actual);
  }

  private void normalizeTxn(JsonNode op, ObjectNode expected, ObjectNode actual, long revision) {
    JsonNode branch = op.path(expected.path("succeeded").asBoolean() ? "success" : "failure");
    JsonNode recorded = expected.path("responses");
    JsonNode responded = actual.path("responses");
    if (recorded.size() != responded.size()) {
      return;
    }
    for (int i = 0; i < recorded.size(); i++) {
      normalizeResponse(
          branch.get(i), (ObjectNode) recorded.get(i), (ObjectNode) responded.get(i), revision);
    }
  }

  private void normalizeResponse(
      JsonNode op, ObjectNode expected, ObjectNode actual, long revision) {
    if (!expected.path("type").equals(actual.path("type"))) {
      return;
    }
    if (op.path("type").asText().equals("range")) {
      normalizeRange(op, expected, actual);
    } else if (op.path("type").asText().equals("txn")) {
      removeNestedRevision(actual, revision);
      normalizeTxn(op, expected, actual, revision);
    }
  }

  /**
   * etcd omits the revision from a nested transaction's response. A store reports the revision
   * before or after the outermost transaction, and never one below that of an inner response.
   */
  private static void removeNestedRevision(ObjectNode nested, long revision) {
    long reported = nested.path("rev").asLong();
    long lowest = revision - 1;
    for (JsonNode response : nested.path("responses")) {
      lowest = Math.max(lowest, response.path("rev").asLong());
    }
    if (lowest <= reported && reported <= revision) {
      nested.remove("rev");
    }
  }

  private void normalizeRange(JsonNode op, ObjectNode expected, ObjectNode actual) {
    boolean hasTies = expected.remove("ties") != null;
    boolean limitCutsTies = expected.remove("tiesAtLimit") != null;
    if (!expected.has("kvs") || !actual.has("kvs")) {
      return;
    }
    EntryOrder order = new EntryOrder(op);
    if (limitBeforeSort && order.isOrderMissing() && op.path("limit").asLong() > 0) {
      keepSize(expected);
      keepSize(actual);
    } else if (limitCutsTies) {
      expected.set("kvs", order.sortKeys(expected.path("kvs")));
      actual.set("kvs", order.sortKeys(actual.path("kvs")));
    } else if (hasTies) {
      expected.set("kvs", order.sorted(expected.path("kvs")));
      if (order.isBlanked() || (!breaksTiesByKey && order.isInOrder(actual.path("kvs")))) {
        actual.set("kvs", order.sorted(actual.path("kvs")));
      }
    }
  }

  private static void keepSize(ObjectNode range) {
    range.put("kvs", range.path("kvs").size());
  }

  private static Optional<String> firstDifference(String path, JsonNode expected, JsonNode actual) {
    if (expected.equals(actual)) {
      return Optional.empty();
    }
    if (expected.isObject() && actual.isObject()) {
      return firstDifferentField(path, expected, actual);
    }
    if (expected.isArray() && actual.isArray() && expected.size() == actual.size()) {
      return firstDifferentElement(path, (ArrayNode) expected, (ArrayNode) actual);
    }
    return Optional.of(path + ": expected " + shown(expected) + ", but was " + shown(actual));
  }

  private static Optional<String> firstDifferentField(
      String path, JsonNode expected, JsonNode actual) {
    TreeSet<String> fields = new TreeSet<>();
    expected.fieldNames().forEachRemaining(fields::add);
    actual.fieldNames().forEachRemaining(fields::add);
    return fields.stream()
        .flatMap(f -> firstDifference(path + "/" + f, expected.path(f), actual.path(f)).stream())
        .findFirst();
  }

  private static Optional<String> firstDifferentElement(
      String path, ArrayNode expected, ArrayNode actual) {
    Iterator<JsonNode> other = actual.iterator();
    int i = 0;
    for (JsonNode element : expected) {
      Optional<String> found = firstDifference(path + "/" + i++, element, other.next());
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private static String shown(JsonNode node) {
    return node.isMissingNode() ? "nothing" : node.toString();
  }
}
