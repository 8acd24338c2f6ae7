package io.replistore.micrometer;

import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads all pages of a list, and holds one at a time. */
final class Pages {
  private Pages() {}

  static <T> Stream<T> stream(Function<UnaryOperator<PageOptions>, Page<T>> list) {
    Function<String, Page<T>> after = next -> list.apply(o -> o.after(next));
    return Stream.iterate(
            Optional.of(after.apply("")),
            Optional::isPresent,
            page -> page.flatMap(Page::next).map(after))
        .flatMap(page -> page.orElseThrow().items().stream());
  }
}
