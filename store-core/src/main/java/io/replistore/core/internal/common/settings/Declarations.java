package io.replistore.core.internal.common.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A group of options, which lists each as it is declared. */
final class Declarations {
  private final List<Option<?>> options = new ArrayList<>();
  private final StoreKind[] kinds;

  /** Its options apply to {@code kinds}, unless they name others. */
  Declarations(StoreKind... kinds) {
    this.kinds = kinds;
  }

  /** Declares the property {@code replistore.<name>}. */
  <T> Option<T> add(String name, Format<T> format) {
    Option<T> option = new Option<>(name, format).on(kinds);
    options.add(option);
    return option;
  }

  /** A flag that is off by default. */
  Option<Boolean> flag(String name) {
    return add(name, Format.FLAG).byDefault(false);
  }

  Stream<Option<?>> stream() {
    return options.stream();
  }
}
