package io.replistore.spring.internal.jobs;

import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.job.ownership.JobKind;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.StringValueResolver;

/**
 * The annotated methods of an application context, and what this instance joins for them.
 * Thread-safe.
 */
final class JobCatalog {
  private static final Log log = Slf4jLog.of(JobCatalog.class);

  private final Jobs jobs;
  private final ConfigurableListableBeanFactory beans;
  private final StringValueResolver placeholders;
  private final boolean runsSchedules;

  /** The methods of all beans so far, each with the classes of its beans. */
  private final Map<Method, Set<Class<?>>> methods = new ConcurrentHashMap<>();

  // Resolved once, because properties may change.
  private final Map<String, String> texts = new ConcurrentHashMap<>();
  private final Map<Method, JobDefinition> definitions = new ConcurrentHashMap<>();
  private final Map<Method, Boolean> disabled = new ConcurrentHashMap<>();

  /** The count of each partition group. */
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();

  private final Set<Method> warned = ConcurrentHashMap.newKeySet();
  private volatile boolean canJoin;

  JobCatalog(Jobs jobs, ConfigurableListableBeanFactory beans, boolean runsSchedules) {
    this.runsSchedules = runsSchedules;
    this.jobs = jobs;
    this.beans = beans;
    this.placeholders = new EmbeddedValueResolver(beans);
  }

  Jobs jobs() {
    return jobs;
  }

  /** False if the methods run only when the application calls them. */
  boolean runsSchedules() {
    return runsSchedules;
  }

  /** Empty without a store. */
  Optional<Ownership> ownershipOf(Method method) {
    return jobs.ownership(definitionOf(method).scope());
  }

  void add(Class<?> type, Set<Method> added) {
    for (Method method : added) {
      methods.computeIfAbsent(method, first -> ConcurrentHashMap.newKeySet()).add(type);
    }
    if (beans.isConfigurationFrozen()) { // Placeholders may be unknown before.
      added.forEach(this::definitionOf);
    }
    if (canJoin) {
      join(added);
    }
  }

  boolean isEmpty() {
    return methods.isEmpty();
  }

  boolean isStarted() {
    return canJoin;
  }

  void start() {
    canJoin = true;
    if (!methods.isEmpty()) {
      join(methods.keySet());
    }
  }

  JobDefinition definitionOf(Method method) {
    return definitions.computeIfAbsent(method, this::define);
  }

  private JobDefinition define(Method method) {
    JobDefinition definition =
        JobDefinition.of(
            Objects.requireNonNull(JobMethods.annotationOf(method)),
            value -> texts.computeIfAbsent(value, this::expand));
    JobScope scope = definition.scope();
    int count =
        scope.kind() == JobKind.LEADER
            ? 1
            : counts.computeIfAbsent(scope.name(), first -> scope.count());
    if (count != scope.count()) {
      throw new IllegalStateException(
          "@OnPartitions has the counts %d and %d for the group \"%s\"; use one count, or two names"
              .formatted(count, scope.count(), scope.name()));
    }
    JobMethods.require(
        definition.catchUp().isZero()
            || JobMethods.schedules(method).stream().anyMatch(JobMethods::repeats),
        method,
        "@Scheduled with cron, fixedDelay or fixedRate on the same method to use catchUp");
    return definition;
  }

  private String expand(String value) {
    return Objects.requireNonNullElse(placeholders.resolveStringValue(value), "");
  }

  private void join(Set<Method> added) {
    List<String> names =
        added.stream().map(method -> definitionOf(method).scope().name()).distinct().toList();
    if (added.stream().anyMatch(method -> ownershipOf(method).isEmpty())) {
      log.warn(
          "@OnPartitions and @OnLeader methods do not run because replistore.enabled is false names={}",
          MessageText.line(names.toString(), 1_000));
    }
    for (Method method : added) {
      ownershipOf(method).ifPresent(ownership -> joinUnlessDisabled(ownership, method));
    }
    for (Method method : methods.keySet()) {
      if (isDisabled(method)
          && ownershipOf(method).filter(Ownership::isPermanent).isPresent()
          && warned.add(method)) {
        JobScope scope = definitionOf(method).scope();
        log.warn(
            "a job is disabled here, but this instance has joined its {}; no instance runs it for what"
                + " this one owns. If it is enabled elsewhere, give it its own name in {} {} method=\"{}\"",
            scope.kind().noun(),
            JobMethods.label(scope.kind()),
            scope,
            method);
      }
    }
  }

  private void joinUnlessDisabled(Ownership ownership, Method method) {
    if (isDisabled(method)) {
      methods
          .getOrDefault(method, Set.of())
          .forEach(type -> jobs.onDisabled(ownership, type, method));
      return;
    }
    if (!JobMethods.schedules(method).isEmpty()) {
      if (!runsSchedules) {
        return; // As the owner, it would keep the job from running elsewhere. A direct call joins.
      }
      jobs.storeOf(ownership.host()).instances().announce();
    }
    ownership.join();
  }

  /** Whether it has a schedule that never fires here. Leading would then keep it from running. */
  boolean isDisabled(Method method) {
    return disabled.computeIfAbsent(
        method,
        unknown -> {
          Set<Scheduled> schedules = JobMethods.schedules(method);
          Class<?> scheduler = ScheduledAnnotationBeanPostProcessor.class;
          return !schedules.isEmpty()
              && (beans.getBeanNamesForType(scheduler, true, false).length == 0
                  || schedules.stream().allMatch(s -> JobMethods.isDisabled(s, this::expand)));
        });
  }
}
