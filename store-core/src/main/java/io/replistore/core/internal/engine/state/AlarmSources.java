package io.replistore.core.internal.engine.state;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.health.CertificateMonitor;
import io.replistore.core.internal.common.health.DataCheck;
import io.replistore.core.internal.frontend.RecipeHealth;
import io.replistore.core.internal.store.codec.StoreMeta;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions behind a member's alarms. They are evaluated on each query and must not block. */
public final class AlarmSources {
  private final Host host;
  private final QuotaAlarm quota;
  private final LeaseMemory leases;
  private final CertificateMonitor certificates;
  private final Duties duties;
  private final RecipeHealth recipes = new RecipeHealth();
  private final Map<Alarm, BooleanSupplier> conditions = new ConcurrentHashMap<>();

  private volatile Supplier<Optional<String>> predecessor = Optional::empty;

  AlarmSources(
      Host host,
      QuotaAlarm quota,
      LeaseMemory leases,
      CertificateMonitor certificates,
      Duties duties) {
    this.duties = duties;
    this.host = host;
    this.quota = quota;
    this.leases = leases;
    this.certificates = certificates;
  }

  /** Raises {@code alarm} while {@code condition} is true. Replaces its previous condition. */
  public void raiseWhen(Alarm alarm, BooleanSupplier condition) {
    conditions.put(alarm, condition);
  }

  /** Raises {@link Alarm#DATA_SET_ASIDE} while {@code source} describes unrestored backups. */
  public void reportPredecessor(Supplier<Optional<String>> source) {
    predecessor = source;
  }

  /** {@code health} with the explanations of {@code alarms} added to its reason. */
  public LocalHealth explained(LocalHealth health, Set<Alarm> alarms) {
    Map<Alarm, String> texts = new HashMap<>(host.alarms());
    texts.putAll(duties.alarms());
    predecessor
        .get()
        .ifPresent(text -> texts.merge(Alarm.DATA_SET_ASIDE, text, (a, b) -> a + "; " + b));
    texts.put(Alarm.RECIPE_BLOCKED, recipes.blocked().describeFor(health));
    texts.put(Alarm.TOO_MANY_LEASES, leases.describe());
    Stream<String> added = alarms.stream().sorted().map(alarm -> texts.getOrDefault(alarm, ""));
    String reason =
        Stream.concat(Stream.of(health.reason()), added)
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    return new LocalHealth(health.state(), health.ready(), health.healthy(), reason);
  }

  public RecipeHealth recipes() {
    return recipes;
  }

  public DataCheck dataCheck() {
    return host.dataCheck();
  }

  Set<Alarm> raised(StoreMeta meta) {
    Set<Alarm> alarms = EnumSet.noneOf(Alarm.class);
    alarms.addAll(certificates.alarms());
    alarms.addAll(host.alarms().keySet());
    alarms.addAll(duties.alarms().keySet());
    alarms.addAll(recipes.alarms());
    if (host.availability().isRepairing() || dataCheck().isDisputed()) {
      alarms.add(Alarm.CORRUPT);
    }
    if (predecessor.get().isPresent()) {
      alarms.add(Alarm.DATA_SET_ASIDE);
    }
    if (leases.isLow()) {
      alarms.add(Alarm.TOO_MANY_LEASES);
    }
    if (quota.update(meta)) {
      alarms.add(Alarm.NO_SPACE);
    }
    conditions.forEach((alarm, condition) -> {
      if (condition.getAsBoolean()) {
        alarms.add(alarm);
      }
    });
    return alarms;
  }
}
