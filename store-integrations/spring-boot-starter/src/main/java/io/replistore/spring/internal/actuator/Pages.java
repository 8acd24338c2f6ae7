package io.replistore.spring.internal.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads the requested page. Its cursor needs no escaping in a URL or a shell. */
final class Pages {
  private Pages() {}

  static <T> Page<T> read(Parameters request, Function<UnaryOperator<PageOptions>, Page<T>> list) {
    return read(request, List.of(list), Function::apply);
  }

  /** Joins the lists of several kinds. The cursor starts with the index of the kind. */
  static <K, T> Page<T> read(
      Parameters request, List<K> kinds, BiFunction<K, UnaryOperator<PageOptions>, Page<T>> list) {
    PageOptions options = options(request);
    String cursor = cursor(request, kinds.size());
    int first = cursor.charAt(0) - '0';
    List<T> items = new ArrayList<>();
    for (int kind = first; kind < kinds.size(); kind++) {
      String after = kind == first ? cursor.substring(1) : "";
      int room = options.limit() - items.size();
      Page<T> page =
          list.apply(kinds.get(kind), o -> options.after(after).limit(Math.max(room, 1)));
      if (room == 0 && !page.items().isEmpty()) {
        return new Page<>(items, next(kind, ""));
      }
      items.addAll(page.items());
      if (page.next().isPresent()) {
        return new Page<>(items, next(kind, page.next().get()));
      }
    }
    return new Page<>(items, Optional.empty());
  }

  /**
   * As {@link #read}, for a caller that may not see keys. The cursor is a position, because a key
   * in it would reveal that key.
   */
  static <T> Page<T> readMasked(
      Parameters request, Function<UnaryOperator<PageOptions>, Page<T>> list) {
    PageOptions options = options(request);
    String after = request.optional("after").orElse("0");
    if (!after.matches("[0-9]{1,9}")) {
      throw invalidCursor(request);
    }
    int start = Integer.parseInt(after);
    int end = start + options.limit();
    List<T> items = new ArrayList<>();
    int position = 0;
    Optional<String> next = Optional.of("");
    while (next.isPresent()) {
      String cursor = next.get();
      Page<T> page = list.apply(o -> o.prefix(options.prefix()).after(cursor));
      for (T item : page.items()) {
        if (position == end) {
          return new Page<>(items, Optional.of(Integer.toString(end)));
        }
        if (position++ >= start) {
          items.add(item);
        }
      }
      next = page.next();
    }
    return new Page<>(items, Optional.empty());
  }

  private static PageOptions options(Parameters request) {
    PageOptions options = PageOptions.DEFAULT.prefix(request.optional("prefix").orElse(""));
    return request.optional("limit").isEmpty()
        ? options
        : options.limit((int) request.number("limit", PageOptions.LIMIT_MAX));
  }

  private static Optional<String> next(int kind, String after) {
    return Optional.of(
        Base64.getUrlEncoder().withoutPadding().encodeToString((kind + after).getBytes(UTF_8)));
  }

  private static String cursor(Parameters request, int kinds) {
    String cursor = request.optional("after").map(Pages::decode).orElse("0");
    if (cursor.isEmpty() || cursor.charAt(0) < '0' || cursor.charAt(0) >= '0' + kinds) {
      throw invalidCursor(request);
    }
    return cursor;
  }

  private static String decode(String cursor) {
    try {
      return new String(Base64.getUrlDecoder().decode(cursor), UTF_8);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  private static Rejection invalidCursor(Parameters request) {
    return request.invalid(
        "after must be the field next of the previous page: " + request.text("after"));
  }
}
