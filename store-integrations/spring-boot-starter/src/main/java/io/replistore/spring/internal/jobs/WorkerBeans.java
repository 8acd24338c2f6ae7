package io.replistore.spring.internal.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.recipes.session.ManagedWork;
import io.replistore.core.util.DaemonThreadFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the workers and jobs that are beans only while the application context runs. Otherwise they
 * would call the application before its listeners are registered, and after its clients have
 * stopped.
 */
public final class WorkerBeans
    implements InstantiationAwareBeanPostProcessor, SmartLifecycle, BeanNameAware {
  private static final List<Class<?>> TYPES =
      List.of(QueueWorker.class, LeaderWorker.class, ScheduledJob.class);

  private final ConfigurableListableBeanFactory beans;

  @GuardedBy("this")
  private final List<ManagedWork> adopted = new ArrayList<>();

  @GuardedBy("this")
  private boolean isRunning;

  /** The work that waits for the first start of the context, by the name of its bean. */
  @GuardedBy("this")
  private final Map<String, List<ManagedWork>> unstarted = new HashMap<>();

  @GuardedBy("this")
  private int phase = JobLifecycle.PHASE;

  private volatile String ownName = "";

  public WorkerBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public void setBeanName(String name) {
    ownName = name;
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
        runWithinDependencies(name, new HashSet<>());
        adopt(name, work);
      }
      return isWorker;
    }
  }

  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
    startWorkersNeededBy(name);
    boolean isWorker =
        TYPES.stream().anyMatch(worker -> worker.isAssignableFrom(type))
            && beans.containsBeanDefinition(name)
            && beans.getBeanDefinition(name).isSingleton();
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
    for (String dependency : beans.getDependenciesForBean(name)) {
      List<ManagedWork> work = unstartedOf(dependency);
      if (!work.isEmpty() && beans.getSingleton(dependency) instanceof QueueWorker) {
        work.forEach(ManagedWork::resume);
      }
    }
  }

  private synchronized List<ManagedWork> unstartedOf(String name) {
    return List.copyOf(unstarted.getOrDefault(name, List.of()));
  }

  /** Spring orders lifecycles by their phase, and within it only by direct dependencies. */
  private void runWithinDependencies(String name, Set<String> seen) {
    for (String dependency : beans.getDependenciesForBean(name)) {
      if (seen.add(dependency)) {
        if (!beans.isCurrentlyInCreation(dependency)
            && beans.getSingleton(dependency) instanceof SmartLifecycle used
            && used.getPhase() > JobLifecycle.PHASE) {
          beans.registerDependentBean(dependency, ownName);
          raisePhase(used.getPhase());
        }
        runWithinDependencies(dependency, seen);
      }
    }
  }

  private synchronized void raisePhase(int least) {
    phase = Math.max(phase, least);
  }

  private synchronized void adopt(String name, ManagedWork work) {
    adopted.add(work);
    if (isRunning) {
      work.resume();
    } else {
      unstarted.computeIfAbsent(name, first -> new ArrayList<>()).add(work);
    }
  }

  @Override
  public synchronized void start() {
    isRunning = true;
    unstarted.clear();
    adopted.forEach(ManagedWork::resume);
  }

  @Override
  public void stop() {
    pauseAll().join();
  }

  @Override
  public void stop(Runnable callback) {
    CompletableFuture<?> drained = pauseAll().whenComplete((none, failure) -> callback.run());
    if (getPhase() > JobLifecycle.PHASE) {
      drained
          .join(); // Spring stops a dependency in the same phase without waiting for the callback.
    }
  }

  /** All drain at once, so that they fit into one {@code timeout-per-shutdown-phase}. */
  private synchronized CompletableFuture<Void> pauseAll() {
    isRunning = false;
    ThreadFactory threads = DaemonThreadFactory.numbered("replistore-drain-");
    return CompletableFuture.allOf(
        adopted.stream()
            .map(
                work ->
                    CompletableFuture.runAsync(
                        work::pause, task -> threads.newThread(task).start()))
            .toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public synchronized boolean isRunning() {
    return isRunning;
  }

  @Override
  public synchronized int getPhase() {
    return phase;
  }
}
