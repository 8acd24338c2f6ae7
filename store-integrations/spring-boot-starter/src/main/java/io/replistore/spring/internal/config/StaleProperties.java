package io.replistore.spring.internal.config;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.context.ConfigurableApplicationContext;

/** Passes changes on to beans, and tracks those that a bean has not received. Not thread-safe. */
final class StaleProperties {
  private final ConfigurableApplicationContext context;
  private final List<ConfiguredBean> beans;
  private final CloudRefresh cloud;

  /** The values that singletons still have, of the properties that have changed since. */
  private final Map<ConfiguredBean, Map<String, Optional<String>>> held = new HashMap<>();

  /** What has changed since the last refresh that succeeded. */
  private final Set<String> unrefreshed = new HashSet<>();

  /** What the start has lacked, with the values that it had instead. */
  private final Map<String, Optional<String>> missed = new HashMap<>();

  /** Those of {@link #missed} that no annotation names. Any bean may have read them. */
  private final Set<String> untraced = new HashSet<>();

  StaleProperties(ConfigurableApplicationContext context, List<ConfiguredBean> beans) {
    this.context = context;
    this.beans = beans;
    this.cloud = new CloudRefresh(context);
  }

  /** Call when the environment has changed. */
  void refresh(Set<String> names, StoredInputs before, StoredInputs after) {
    Set<String> changed = after.differences(before);
    Map<ConfiguredBean, List<String>> affected = new HashMap<>();
    for (ConfiguredBean bean : beans) {
      List<String> own = changed.stream().filter(bean.uses(before).or(bean.uses(after))).toList();
      if (!own.isEmpty()) {
        affected.put(bean, own);
      }
    }
    affected.forEach((bean, own) -> hold(bean, own, before, after));
    held.values().forEach(values -> forgetCurrent(values, after));
    forgetCurrent(missed, after);
    untraced.retainAll(missed.keySet());

    boolean concernsBeans =
        !affected.isEmpty()
            || !unrefreshed.isEmpty()
            || !names.stream().allMatch(StaleProperties::isLogLevel);
    unrefreshed.addAll(names);
    if (concernsBeans ? cloud.refresh(names) : cloud.announce(names)) {
      unrefreshed.clear();
    }
  }

  private void hold(
      ConfiguredBean bean, List<String> names, StoredInputs before, StoredInputs after) {
    if (!context.getBeanFactory().containsSingleton(bean.name())
        || context.containsBean(ScopedProxyUtils.getTargetBeanName(bean.name()))) {
      return;
    }
    Map<String, Optional<String>> values = held.computeIfAbsent(bean, _ -> new HashMap<>());
    boolean isRebound = cloud.rebinds(bean);
    for (String name : names) {
      if (isRebound
          && (!bean.isBoundTo(name) || after.isSet(name) || cloud.restoresDefaults(bean))) {
        values.remove(name);
      } else {
        values.putIfAbsent(name, before.value(name));
      }
    }
  }

  private static void forgetCurrent(Map<String, Optional<String>> values, StoredInputs now) {
    values.entrySet().removeIf(old -> old.getValue().equals(now.value(old.getKey())));
  }

  /**
   * Call when an instance that had to start with other values of {@code names} has the stored ones.
   */
  void onMissed(Predicate<String> names, StoredInputs started, StoredInputs stored) {
    stored.differences(started).stream()
        .filter(names)
        .forEach(name -> missed.put(name, started.value(name)));
    untraced.addAll(missed.keySet());
    untraced.removeIf(StaleProperties::isLogLevel);
    beans.forEach(bean -> untraced.removeIf(bean.uses(stored)));
  }

  private static boolean isLogLevel(String name) {
    return name.startsWith("logging.level.");
  }

  /** The properties of which a bean may have another value than the environment. */
  Set<String> names() {
    Set<String> names = new TreeSet<>(unrefreshed);
    names.addAll(untraced);
    held.values().forEach(values -> names.addAll(values.keySet()));
    return names;
  }

  /** The value that a bean still has; empty if it has none. */
  record Held(boolean isKnown, Optional<String> value) {}

  /** The {@link #names}, each with its older value unless beans differ in it. */
  Map<String, Held> values() {
    Held unknown = new Held(false, Optional.empty());
    Map<String, Held> all = new HashMap<>();
    for (Map<String, Optional<String>> values : held.values()) {
      values.forEach(
          (name, old) -> all.merge(name, new Held(true, old), (a, b) -> a.equals(b) ? a : unknown));
    }
    names().forEach(name -> all.putIfAbsent(name, unknown));
    return all;
  }

  /** False if they only await a restart, as is normal for beans that follow no changes. */
  boolean needAttention() {
    return !unrefreshed.isEmpty() || !Collections.disjoint(names(), missed.keySet());
  }
}
