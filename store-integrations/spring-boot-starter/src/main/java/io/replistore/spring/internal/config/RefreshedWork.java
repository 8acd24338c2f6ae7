package io.replistore.spring.internal.config;

import io.replistore.spring.internal.jobs.Jobs;
import io.replistore.spring.internal.jobs.ScheduledBeans;
import io.replistore.spring.internal.jobs.WorkerBeans;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Replaces the workers and the beans with schedules that a refresh by Spring Cloud destroys,
 * whatever has caused it. Spring Cloud would wait for the next call, which such a bean never gets.
 * Other beans do wait: their creation may block, or depend on the listeners of a change.
 * Thread-safe.
 */
public final class RefreshedWork
    implements DestructionAwareBeanPostProcessor,
        SmartApplicationListener,
        SmartInitializingSingleton {
  private static final String EVENT =
      "org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent";

  private final ConfigurableApplicationContext context;
  private final WorkerBeans workers;
  private final Jobs jobs;
  private final ScheduledBeans scheduled;

  /** The beans that await their replacement, each with what to do once that exists. */
  private final Map<String, Runnable> destroyed = new ConcurrentSkipListMap<>();

  public RefreshedWork(ConfigurableApplicationContext context, WorkerBeans workers, Jobs jobs) {
    this.context = context;
    this.workers = workers;
    this.jobs = jobs;
    this.scheduled = new ScheduledBeans(context.getBeanFactory());
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, @Nullable String name) {
    if (name != null) { // Libraries may initialize an object without a name.
      scheduled.add(bean, name);
    }
    return bean;
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return WorkerBeans.isWorker(bean.getClass()) || scheduled.contains(bean);
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    // A worker that the application has closed stays closed.
    if (WorkerBeans.isRefreshScoped(context.getBeanFactory(), name)
        && (workers.hasOpenWork(name) || scheduled.contains(bean))) {
      destroyed.put(name, jobs.beginReplacement(bean));
    }
    scheduled.cancel(bean);
  }

  /** Moves behind the application's listeners, which may prepare what a new instance reads. */
  @Override
  public void afterSingletonsInstantiated() {
    context.removeApplicationListener(this);
    context.addApplicationListener(this);
  }

  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return type.getName().equals(EVENT);
  }

  /** The caller of a refresh asks for its outcome. */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    replaceDestroyed();
  }

  void replaceDestroyed() {
    destroyed.forEach(
        (name, onReplaced) -> {
          // A worker without a destroy method is still running.
          if (workers.hasOpenWork(name)
              || CloudRefresh.attempt(name, () -> workers.recreate(name))) {
            destroyed.remove(name, onReplaced);
            onReplaced.run();
          } else {
            // Spring discards a bean with an invalid schedule, but keeps its valid ones running.
            scheduled.cancelNamed(name);
          }
        });
  }

  /** Whether the last refresh has replaced all. Otherwise the next one tries again. */
  boolean isComplete() {
    return destroyed.isEmpty();
  }
}
