package io.replistore.spring.internal.jobs;

import io.replistore.core.internal.recipes.job.ownership.JobKind;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.core.MethodIntrospector;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfiguration;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** All that the jobs assume about Spring beyond its API. */
final class SpringInternals {
  /** Spring adds one wrapper, and a tracing agent may add more. */
  private static final int WRAPPERS_MAX = 4;

  private SpringInternals() {}

  /**
   * The method call inside a scheduled task. Spring's wrapper, which tracks outcomes, has no
   * getter.
   */
  static @Nullable ScheduledMethodRunnable methodOf(Runnable task) {
    Object current = task;
    for (int depth = 0; current != null && depth <= WRAPPERS_MAX; depth++) {
      if (current instanceof ScheduledMethodRunnable call) {
        return call;
      }
      Field inner = ReflectionUtils.findField(current.getClass(), null, Runnable.class);
      current =
          inner != null && inner.trySetAccessible()
              ? ReflectionUtils.getField(inner, current)
              : null;
    }
    return null;
  }

  /** Whether {@link #methodOf} works with this version of Spring. */
  static boolean canInspectTasks() {
    Runnable call = new ScheduledMethodRunnable("", ClassUtils.getMethod(String.class, "length"));
    return methodOf(new Task(call).getRunnable()) != null;
  }

  /** Whether it declares the processor of {@code @EnableScheduling}. */
  static boolean isDefaultProcessor(BeanDefinition definition) {
    return SchedulingConfiguration.class.getName().equals(definition.getFactoryBeanName())
        && "scheduledAnnotationProcessor".equals(definition.getFactoryMethodName());
  }

  /**
   * Schedules the methods of {@code bean} on a processor that would reject those with a partition,
   * and makes it skip the bean. This is for a bean whose declared type hides those methods, so that
   * {@link PartitionScheduling} was not installed.
   */
  static void scheduleOn(ScheduledAnnotationBeanPostProcessor processor, Object bean) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    DirectFieldAccessor fields = new DirectFieldAccessor(processor);
    var registrar =
        (ScheduledTaskRegistrar) Objects.requireNonNull(fields.getPropertyValue("registrar"));
    @SuppressWarnings("unchecked")
    var skipped =
        (Set<Class<?>>) Objects.requireNonNull(fields.getPropertyValue("nonAnnotatedClasses"));
    skipped.add(type);
    ReflectionUtils.MethodFilter isScheduled = method -> !JobMethods.schedules(method).isEmpty();
    for (Method method : MethodIntrospector.selectMethods(type, isScheduled)) {
      for (Scheduled schedule : JobMethods.schedules(method)) {
        if (JobMethods.kindOf(method) == JobKind.PARTITIONS) {
          Runnable task = PartitionScheduling.taskOf(bean, method, schedule.scheduler(), registrar);
          invoke(
              processor,
              "processScheduledTask",
              schedule,
              task,
              method,
              JobMethods.unproxied(bean));
        } else {
          invoke(processor, "processScheduled", schedule, method, bean);
        }
      }
    }
  }

  private static void invoke(Object processor, String name, Object... arguments) {
    Method method =
        Stream.of(ScheduledAnnotationBeanPostProcessor.class.getDeclaredMethods())
            .filter(
                one -> one.getName().equals(name) && one.getParameterCount() == arguments.length)
            .findAny()
            .orElseThrow(() ->
                new IllegalStateException(
                    "with this version of Spring, a @Bean method must declare the class that has the @OnPartitions method as its return type"));
    ReflectionUtils.makeAccessible(method);
    ReflectionUtils.invokeMethod(method, processor, arguments);
  }
}
