package io.replistore.spring.internal.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.recipes.session.ManagedWork;
import io.replistore.core.util.DaemonThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the workers and jobs that are beans only while the application context runs. Otherwise they
 * would call the application before its listeners are registered, and after its clients have
 * stopped.
 */
public final class WorkerBeans implements InstantiationAwareBeanPostProcessor, SmartLifecycle {
  private static final List<Class<?>> TYPES =
      List.of(QueueWorker.class, LeaderWorker.class, ScheduledJob.class);

  private final ConfigurableListableBeanFactory beans;

  @GuardedBy("this")
  private final List<ManagedWork> adopted = new ArrayList<>();

  @GuardedBy("this")
  private boolean isRunning;

  public WorkerBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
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
        adopt(work);
      }
      return isWorker;
    }
  }

  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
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
  public Object postProcessAfterInitialization(Object bean, String name) {
    Predicate<ManagedWork> current = ManagedWork.offerTo(null);
    Predicate<ManagedWork> open = current;
    while (open instanceof Creation creation && !creation.name.equals(name)) {
      open = creation.outer;
    }
    ManagedWork.offerTo(open instanceof Creation ended ? ended.outer : current);
    return bean;
  }

  private synchronized void adopt(ManagedWork work) {
    adopted.add(work);
    if (isRunning) {
      work.resume();
    }
  }

  @Override
  public synchronized void start() {
    isRunning = true;
    adopted.forEach(ManagedWork::resume);
  }

  @Override
  public void stop() {
    pauseAll().join();
  }

  @Override
  public void stop(Runnable callback) {
    CompletableFuture<?> unused = pauseAll().whenComplete((none, failure) -> callback.run());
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
  public int getPhase() {
    return JobLifecycle.PHASE;
  }
}
