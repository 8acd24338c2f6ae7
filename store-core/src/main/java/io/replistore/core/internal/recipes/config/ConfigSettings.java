package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigSetting.State;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Compares the stored values of a configuration with what the views on this instance use. */
record ConfigSettings(StoredValues now) {
  private static final int SUGGESTIONS_MAX = 100;

  private static final int SUGGESTED_CHARS_MAX = 200;

  private static final List<State> PRECEDENCE =
      List.of(
          State.FALLBACK,
          State.STALE,
          State.READ_EARLY,
          State.OVERRIDDEN,
          State.PENDING,
          State.IN_EFFECT,
          State.DEFAULT,
          State.UNKNOWN,
          State.UNREAD);

  /**
   * @param views those whose prefix contains this one, or is inside it
   */
  List<ConfigSetting> of(List<StoreConfig<?>> views) {
    Map<Bytes, ConfigSetting> all = new TreeMap<>();
    BinaryOperator<ConfigSetting> first =
        BinaryOperator.minBy(Comparator.comparingInt(ConfigSettings::precedence));
    for (StoreConfig<?> view : views) {
      of(view).forEach((name, setting) -> all.merge(Bytes.utf8(name), setting, first));
    }
    all.values().removeIf(one -> !isRead(one) && UnreadKeys.isRecipeKey(key(one.name())));
    suggestNames(all);
    return List.copyOf(all.values());
  }

  /** A view that lacks a value matters more than one that has it, unless it may not read it. */
  private static int precedence(ConfigSetting setting) {
    boolean mayBeUnread = setting.state() == State.PENDING && !isRead(setting);
    return PRECEDENCE.indexOf(mayBeUnread ? State.UNKNOWN : setting.state());
  }

  private static boolean isRead(ConfigSetting setting) {
    return !setting.type().isEmpty()
        || setting.effectiveValue().isPresent()
        || setting.state() == State.DEFAULT;
  }

  private Map<String, ConfigSetting> of(StoreConfig<?> view) {
    ViewStatus.Reading reading = view.status().reading();
    Map<String, ConfigSetting> settings = new HashMap<>();
    for (ConfigSetting used : reading.settings()) {
      Optional<String> name = ownName(view, used.name());
      Optional<Bytes> stored = name.flatMap(now.content()::find);
      if (name.isEmpty() || (stored.isEmpty() && !isRead(used))) {
        continue;
      }
      boolean isUsed = Set.of(State.IN_EFFECT, State.DEFAULT).contains(used.state());
      boolean isBehind =
          reading
              .content()
              .map(one -> isUsed && !one.find(used.name()).equals(stored))
              .orElse(true);
      settings.put(
          name.get(),
          new ConfigSetting(
              name.get(),
              used.type(),
              used.defaultValue(),
              used.effectiveValue().filter(value -> reading.content().isPresent()),
              isBehind ? State.PENDING : used.state(),
              used.related().flatMap(other -> ownName(view, other))));
    }
    for (String name : now.content().names()) {
      if (key(name).startsWith(view.prefix()) && !key(name).equals(view.prefix())) {
        settings.putIfAbsent(
            name,
            new ConfigSetting(
                name, "", Optional.empty(), Optional.empty(), State.PENDING, Optional.empty()));
      }
    }
    return settings;
  }

  /** What this configuration calls the name of {@code view}; empty if the key is outside it. */
  private Optional<String> ownName(StoreConfig<?> view, String name) {
    return Optional.of(view.prefix().concat(Bytes.utf8(name)))
        .filter(key -> key.startsWith(now.prefix()) && !key.equals(now.prefix()))
        .map(key -> ConfigContent.name(now.prefix(), key).utf8());
  }

  private Bytes key(String name) {
    return now.prefix().concat(Bytes.utf8(name));
  }

  /** Starts with the latest puts, because an operator has just typed those. */
  private void suggestNames(Map<Bytes, ConfigSetting> all) {
    List<ConfigSetting> unknown =
        all.values().stream()
            .filter(one -> one.state() == State.UNREAD || one.state() == State.UNKNOWN)
            .filter(one -> !isRead(one) && one.name().length() <= SUGGESTED_CHARS_MAX)
            .map(one -> Map.entry(one, now.modRevision(key(one.name()))))
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(SUGGESTIONS_MAX)
            .map(Map.Entry::getKey)
            .toList();
    if (unknown.isEmpty()) {
      return;
    }
    ClosestNames known =
        new ClosestNames(
            all.values().stream()
                .filter(one -> isRead(one) && one.name().length() <= SUGGESTED_CHARS_MAX)
                .map(ConfigSetting::name)
                .toList());
    for (ConfigSetting one : unknown) {
      Optional<String> closest = known.to(one.name());
      all.put(
          Bytes.utf8(one.name()),
          new ConfigSetting(
              one.name(), "", Optional.empty(), Optional.empty(), one.state(), closest));
    }
  }
}
