package io.replistore.conformance;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Alters a recorded response to check that the replayer detects it.
 *
 * @param name describes the alteration
 * @param transcript a recording with a suitable step
 * @param type the request type
 * @param change alters a step, or leaves it unchanged if it is not applicable
 */
record Mutation(String name, String transcript, String type, Consumer<ObjectNode> change) {
  /** The recording up to and including the first step that could be altered. */
  Transcript apply() {
    Transcript original = Transcript.load(transcript);
    List<Step> steps = new ArrayList<>();
    for (Step step : original.steps()) {
      Step changed = new Step(step.line(), step.json().deepCopy());
      if (isComparedExactly(step)) {
        change.accept(changed.json());
      }
      steps.add(changed);
      if (!changed.equals(step) && isComparedExactly(changed)) {
        return new Transcript(transcript, original.limits(), steps);
      }
    }
    throw new AssertionError("no step in " + transcript + " for: " + name);
  }

  private boolean isComparedExactly(Step step) {
    return step.type().equals(type)
        && SkipReason.of(step).isEmpty()
        && !step.json().has("quirks")
        && !step.json().has("ties");
  }

  @Override
  public String toString() {
    return name;
  }

  /** Adds to a number, if present. */
  static Consumer<ObjectNode> add(String pointer, long delta) {
    return at(pointer, (parent, field) -> parent.put(field, parent.path(field).asLong() + delta));
  }

  /** Negates a boolean, if present. */
  static Consumer<ObjectNode> negate(String pointer) {
    return at(pointer, (parent, field) -> parent.put(field, !parent.path(field).asBoolean()));
  }

  /** Replaces a text, if present. */
  static Consumer<ObjectNode> replace(String pointer) {
    return at(pointer, (parent, field) -> parent.put(field, "another"));
  }

  /** Removes a field. */
  static Consumer<ObjectNode> remove(String pointer) {
    return at(pointer, ObjectNode::remove);
  }

  private interface FieldChange {
    void accept(ObjectNode parent, String field);
  }

  private static Consumer<ObjectNode> at(String pointer, FieldChange change) {
    JsonPointer path = JsonPointer.compile(pointer);
    return step -> {
      if (!step.at(path).isMissingNode()) {
        change.accept((ObjectNode) step.at(path.head()), path.last().getMatchingProperty());
      }
    };
  }

  /** Drops the first element of a list, if there is one. */
  static Consumer<ObjectNode> drop(String pointer) {
    return step -> {
      if (step.at(pointer) instanceof ArrayNode list && !list.isEmpty()) {
        list.remove(0);
      }
    };
  }

  /** Repeats the first element of a list, if there is one. */
  static Consumer<ObjectNode> repeat(String pointer) {
    return step -> {
      if (step.at(pointer) instanceof ArrayNode list && !list.isEmpty()) {
        list.insert(0, list.get(0).deepCopy());
      }
    };
  }

  /** Swaps the first two elements of a list, if it has at least two. */
  static Consumer<ObjectNode> swap(String pointer) {
    return step -> {
      if (step.at(pointer) instanceof ArrayNode list && list.size() > 1) {
        JsonNode first = list.remove(0);
        list.insert(1, first);
      }
    };
  }

  /** Turns an error into a response. */
  static void respond(ObjectNode step) {
    if (step.remove("err") != null) {
      step.putObject("res").put("rev", 1);
    }
  }

  /** Turns a response into an error. */
  static void reject(ObjectNode step) {
    if (step.remove("res") != null) {
      step.putObject("err").put("message", "etcdserver: key not found");
    }
  }

  /** Replaces an error with one that only watches can produce. */
  static void blame(ObjectNode step) {
    if (step.get("err") instanceof ObjectNode error) {
      error.put("message", "mvcc: watcher range is empty");
    }
  }
}
