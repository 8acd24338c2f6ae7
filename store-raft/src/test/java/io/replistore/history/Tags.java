package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.kv.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Identifies the writer of a value. Each value begins with a tag that is unique to its operation;
 * the part after the bar belongs to the workload.
 */
public final class Tags {
  private static final String BAR = "|";

  private final Map<String, Operation> writers = new HashMap<>();

  Tags(List<Operation> operations) {
    for (Operation operation : operations) {
      if (operation.request() instanceof Request.Kv kv) {
        puts(kv.op()).forEach(put -> writers.put(tag(put.value()), operation));
      }
    }
  }

  /** A value with a tag. */
  public static String value(String tag, String content) {
    return tag + BAR + content;
  }

  /** The content of a value, without its tag. */
  public static String content(Bytes value) {
    String text = value.utf8();
    return text.substring(text.indexOf(BAR) + 1);
  }

  /** The content of a value as a number; empty if it is not a number. */
  static OptionalLong number(Bytes value) {
    try {
      return OptionalLong.of(Long.parseLong(content(value)));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  static String tag(Bytes value) {
    String text = value.utf8();
    int bar = text.indexOf(BAR);
    return bar < 0 ? text : text.substring(0, bar);
  }

  /** The puts that an operation may make, in all branches. */
  static List<Op.Put> puts(Op op) {
    List<Op.Put> puts = new ArrayList<>();
    if (op instanceof Op.Put put) {
      puts.add(put);
    } else if (op instanceof Op.Nested nested) {
      nested.request().success().forEach(each -> puts.addAll(puts(each)));
      nested.request().failure().forEach(each -> puts.addAll(puts(each)));
    }
    return puts;
  }

  /** The operation that wrote a value, or null. */
  Operation writerOf(Bytes value) {
    return writers.get(tag(value));
  }
}
