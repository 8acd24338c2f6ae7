package io.replistore.spring.internal.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ReflectionUtils;

/**
 * Cancels the tasks of a bean that is destroyed while its context runs. Spring registers the tasks
 * under the bean's proxy but destroys its target, so each refresh would add another copy of them.
 * Thread-safe.
 */
public final class ScheduledBeans {
  private record Instance(String name, Object proxy) {}

  private final ConfigurableListableBeanFactory beans;

  @GuardedBy("this")
  private final IdentityHashMap<Object, Instance> byTarget = new IdentityHashMap<>();

  public ScheduledBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Tracks {@code bean} if it has a schedule, and either annotated jobs or the refresh scope.
   * Spring Cloud also destroys and initializes a properties bean in any other scope.
   */
  public void add(Object bean, String name) {
    if (!beans.containsBeanDefinition(name) || beans.getBeanDefinition(name).isPrototype()) {
      return; // Spring never destroys it.
    }
    Class<?> type = AopUtils.getTargetClass(bean);
    if ((WorkerBeans.isRefreshScoped(beans, name) || !JobMethods.ofUnprocessed(type).isEmpty())
        && hasSchedules(type)) {
      synchronized (this) {
        byTarget.put(JobMethods.unproxied(bean), new Instance(name, bean));
      }
    }
  }

  private static boolean hasSchedules(Class<?> type) {
    try {
      return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
          .anyMatch(method -> !JobMethods.schedules(method).isEmpty());
    } catch (IllegalStateException | LinkageError e) {
      return false; // The class refers to an optional dependency that is absent.
    }
  }

  public synchronized boolean contains(Object target) {
    return byTarget.containsKey(target);
  }

  public void cancel(Object target) {
    Instance instance = remove(target);
    if (instance != null && beans instanceof AbstractBeanFactory factory) {
      for (BeanPostProcessor processor : factory.getBeanPostProcessors()) {
        if (processor instanceof ScheduledAnnotationBeanPostProcessor scheduling) {
          scheduling.postProcessBeforeDestruction(instance.proxy(), instance.name());
          // The key of the tasks of SpringInternals.scheduleOn.
          scheduling.postProcessBeforeDestruction(target, instance.name());
        }
      }
    }
  }

  public void cancelNamed(String name) {
    targetsOf(name).forEach(this::cancel);
  }

  private synchronized @Nullable Instance remove(Object target) {
    return byTarget.remove(target);
  }

  private synchronized List<Object> targetsOf(String name) {
    List<Object> targets = new ArrayList<>();
    byTarget.forEach((target, instance) -> {
      if (instance.name().equals(name)) {
        targets.add(target);
      }
    });
    return targets;
  }
}
