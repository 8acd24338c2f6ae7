package io.replistore.spring.internal.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.internal.common.settings.StarterOptions.WorkerStart;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.recipes.runtime.ManagedWork;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.SmartLifecycle;

/**
 * Gives each worker or plain job that is a bean its own {@link WorkerLifecycle}, so that it runs
 * only while the application context runs. Otherwise it would call the application before its
 * listeners are registered, and after its clients have stopped. Thread-safe.
 */
public final class WorkerBeans
    implements InstantiationAwareBeanPostProcessor, SmartInitializingSingleton {
  private static final List<Class<?>> TYPES =
      List.of(QueueWorker.class, LeaderWorker.class, ScheduledJob.class);

  /** Stands for the beans that are defined after the start. */
  private static final String LATE = "(late)";

  private final ConfigurableListableBeanFactory beans;
  private final WorkerStart start;
  private final ThreadFactory threads = DaemonThreadFactory.numbered("replistore-drain-");

  /** By the name of the worker's bean. */
  @GuardedBy("this")
  private final Map<String, WorkerLifecycle> lifecycles = new LinkedHashMap<>();

  @GuardedBy("this")
  private boolean areRegistered;

  public WorkerBeans(ConfigurableListableBeanFactory beans, WorkerStart start) {
    this.beans = beans;
    this.start = start;
  }

  /** Whether it is the type of a worker or a plain job. */
  public static boolean isWorker(Class<?> type) {
    return TYPES.stream().anyMatch(worker -> worker.isAssignableFrom(type));
  }

  /** Whether the bean is in Spring Cloud's refresh scope. */
  public static boolean isRefreshScoped(ConfigurableListableBeanFactory beans, String name) {
    return beans.containsBeanDefinition(name)
        && "refresh".equals(beans.getBeanDefinition(name).getScope());
  }

  /** In other scopes, the application decides when an instance is created and closed. */
  private boolean belongsToContext(String name) {
    return isRefreshScoped(beans, name)
        || (beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isSingleton());
  }

  /** Whether the bean has work that has not been closed. */
  public boolean hasOpenWork(String name) {
    return find(name).filter(WorkerLifecycle::hasOpenWork).isPresent();
  }

  /**
   * Creates an instance of a bean in the refresh scope. Spring calls {@link
   * #postProcessBeforeInstantiation} only for the first.
   */
  public Object create(String name, ObjectFactory<?> factory) {
    Class<?> type = beans.getType(name, /* allowFactoryBeanInit= */ false);
    Creation creation = new Creation(name, type != null && isWorker(type));
    creation.outer = ManagedWork.offerTo(creation);
    try {
      return factory.getObject();
    } finally {
      ManagedWork.offerTo(creation.outer);
    }
  }

  /** One bean that this thread is creating, as a dependency of {@code outer}. */
  private final class Creation implements Predicate<ManagedWork> {
    final String name;
    final boolean isWorker;
    @Nullable Predicate<ManagedWork> outer;

    Creation(String name, boolean isWorker) {
      this.name = name;
      this.isWorker = isWorker;
    }

    /** Spring does not report a creation that has failed, so this one may be over. */
    @Override
    public boolean test(ManagedWork work) {
      if (!beans.isCurrentlyInCreation(name)) {
        return outer != null && outer.test(work);
      }
      if (isWorker) {
        WorkerLifecycle lifecycle = lifecycleOf(name);
        if (start == WorkerStart.CONTEXT) {
          runWithinDependencies(lifecycle, name, new HashSet<>());
        }
        lifecycle.adopt(work);
      }
      return isWorker;
    }
  }

  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
    startWorkersNeededBy(name);
    boolean isWorker = isWorker(type) && belongsToContext(name);
    Creation creation = new Creation(name, isWorker);
    creation.outer = ManagedWork.offerTo(creation);
    if (!isWorker && creation.outer == null) {
      ManagedWork.offerTo(null); // Only the dependencies of a worker must be told apart from it.
    }
    return null;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, @Nullable String name) {
    if (name != null) { // Libraries may initialize an object without a name.
      startWorkersNeededBy(name);
    }
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Predicate<ManagedWork> current = ManagedWork.offerTo(null);
    Predicate<ManagedWork> open = current;
    while (open instanceof Creation creation && !creation.name.equals(name)) {
      open = creation.outer;
    }
    ManagedWork.offerTo(open instanceof Creation ended ? ended.outer : current);
    return bean;
  }

  /** A bean that depends on a queue worker may wait for its results, and so block the start. */
  private void startWorkersNeededBy(String name) {
    if (start == WorkerStart.CONTEXT) {
      for (String dependency : beans.getDependenciesForBean(name)) {
        find(dependency)
            .filter(lifecycle -> beans.getSingleton(dependency) instanceof QueueWorker)
            .ifPresent(WorkerLifecycle::startEarly);
      }
    }
  }

  /** Spring orders lifecycles by their phase, and within it only by direct dependencies. */
  private void runWithinDependencies(WorkerLifecycle lifecycle, String name, Set<String> seen) {
    for (String dependency : beans.getDependenciesForBean(name)) {
      if (seen.add(dependency)) {
        if (!beans.isCurrentlyInCreation(dependency)
            && beans.getSingleton(dependency) instanceof SmartLifecycle used
            && used.getPhase() > JobLifecycle.PHASE) {
          beans.registerDependentBean(dependency, lifecycle.name());
          lifecycle.raisePhase(used.getPhase());
        }
        runWithinDependencies(lifecycle, dependency, seen);
      }
    }
  }

  /** Includes the beans that do not exist yet: Spring starts only the lifecycles that it knows. */
  @Override
  public void afterSingletonsInstantiated() {
    if (start == WorkerStart.CONTEXT) {
      List<String> declared =
          TYPES.stream()
              .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
              .filter(this::belongsToContext)
              .toList();
      complete(declared).forEach(lifecycle -> beans.registerSingleton(lifecycle.name(), lifecycle));
    }
  }

  private synchronized List<WorkerLifecycle> complete(List<String> declared) {
    declared.forEach(this::lifecycleOf);
    lifecycleOf(LATE);
    areRegistered = true;
    return all();
  }

  private synchronized WorkerLifecycle lifecycleOf(String name) {
    return lifecycles.computeIfAbsent(
        areRegistered && !lifecycles.containsKey(name) ? LATE : name, this::newLifecycle);
  }

  private WorkerLifecycle newLifecycle(String name) {
    WorkerLifecycle lifecycle =
        new WorkerLifecycle("replistoreWorkerLifecycle." + name, this::all, threads);
    if (start == WorkerStart.IMMEDIATE) {
      lifecycle.start();
    }
    return lifecycle;
  }

  private synchronized Optional<WorkerLifecycle> find(String name) {
    return Optional.ofNullable(lifecycles.get(name));
  }

  private synchronized List<WorkerLifecycle> all() {
    return List.copyOf(lifecycles.values());
  }
}
