package io.replistore.spring.internal.config;

import io.replistore.spring.internal.jobs.Jobs;
import io.replistore.spring.internal.jobs.ScheduledBeans;
import io.replistore.spring.internal.jobs.WorkerBeans;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Replaces the workers and the beans with schedules that a refresh by Spring Cloud destroys,
 * whatever has caused it. Spring Cloud would wait for the next call, which such a bean never gets.
 * Other beans do wait: their creation may block, or depend on the listeners of a change.
 * Thread-safe.
 */
public final class RefreshedWork
    implements DestructionAwareBeanPostProcessor,
        InitializingBean,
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

  private volatile boolean hasStarted;

  public RefreshedWork(ConfigurableApplicationContext context, WorkerBeans workers, Jobs jobs) {
    this.context = context;
    this.workers = workers;
    this.jobs = jobs;
    this.scheduled = new ScheduledBeans(context.getBeanFactory());
  }

  @Override
  public void afterPropertiesSet() {
    new RefreshScopeHooks(context).createWith(this::create);
    jobs.addProblemSource(this::problems);
  }

  /** Creates each instance in the refresh scope, whether this class or a caller needs it first. */
  private Object create(String name, ObjectFactory<?> factory) {
    Object bean;
    try {
      bean = workers.create(name, factory);
    } catch (RuntimeException e) {
      if (destroyed.containsKey(name)) {
        // Spring discards a bean with an invalid schedule, but keeps its valid ones running.
        scheduled.cancelNamed(name);
      }
      throw e;
    }
    Runnable onReplaced = destroyed.get(name);
    if (onReplaced != null) {
      endReplacement(name, onReplaced);
    }
    return bean;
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
      if (hasStarted) {
        new RefreshScopeHooks(context).onListenerFailure(this::replaceDestroyed);
      }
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
    return type.getName().equals(EVENT) || type == ContextRefreshedEvent.class;
  }

  /** The caller of a refresh asks for its outcome. */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  /** The end of the start also completes a refresh whose listeners have failed during it. */
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ContextRefreshedEvent started) {
      if (!context.equals(started.getApplicationContext())) {
        return;
      }
      hasStarted = true;
    }
    replaceDestroyed();
  }

  private void replaceDestroyed() {
    destroyed.forEach((name, onReplaced) -> {
      // A worker without a destroy method is still running.
      if (workers.hasOpenWork(name) || CloudRefresh.attempt(name, () -> context.getBean(name))) {
        endReplacement(name, onReplaced);
      }
    });
  }

  private void endReplacement(String name, Runnable onReplaced) {
    if (destroyed.remove(name, onReplaced)) {
      onReplaced.run();
    }
  }

  private List<String> problems() {
    return destroyed.keySet().stream()
        .map(name ->
            ScopedProxyUtils.isScopedTarget(name)
                ? ScopedProxyUtils.getOriginalBeanName(name)
                : name)
        .map(name ->
            "bean "
                + name
                + " was destroyed by a refresh and has not been replaced; if the log"
                + " has \"cannot refresh beans\", correct the cause and refresh again")
        .toList();
  }

  /** Whether the last refresh has replaced all. Otherwise the next one tries again. */
  boolean isComplete() {
    return destroyed.isEmpty();
  }
}
