package io.replistore.spring.internal.jobs;

import io.micrometer.observation.ObservationRegistry;
import io.replistore.spring.OnPartitions;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;

/**
 * Spring's processor of {@code @Scheduled}, which rejects methods with parameters, extended to
 * accept {@link OnPartitions} methods. It passes null, and the bean's proxy substitutes each owned
 * partition. All other methods are left to Spring.
 */
public final class PartitionScheduling extends ScheduledAnnotationBeanPostProcessor {
  private static final ScheduledTaskObservationConvention CONVENTION =
      new DefaultScheduledTaskObservationConvention();

  private final ScheduledTaskRegistrar registrar;

  public PartitionScheduling() {
    this(new ScheduledTaskRegistrar());
  }

  private PartitionScheduling(ScheduledTaskRegistrar registrar) {
    super(registrar);
    this.registrar = registrar;
  }

  /**
   * Replaces the processor of {@code @EnableScheduling} if a bean needs it, but never the
   * application's own.
   */
  static void install(ConfigurableListableBeanFactory beans) {
    if (!(beans instanceof BeanDefinitionRegistry registry)) {
      return;
    }
    for (String name : beans.getBeanDefinitionNames()) {
      if (SpringInternals.isDefaultProcessor(beans.getBeanDefinition(name))
          && !beans.containsSingleton(name)
          && JobMethods.anyBean(beans, JobMethods::hasScheduledPartitions)) {
        RootBeanDefinition definition = new RootBeanDefinition(PartitionScheduling.class);
        definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
        registry.removeBeanDefinition(name);
        registry.registerBeanDefinition(name, definition);
      }
    }
  }

  @Override
  protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
    if (!AnnotatedElementUtils.hasAnnotation(method, OnPartitions.class)) {
      return super.createRunnable(target, method, qualifier);
    }
    return taskOf(target, method, qualifier, registrar);
  }

  static Runnable taskOf(
      Object target, Method method, @Nullable String qualifier, ScheduledTaskRegistrar registrar) {
    Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
    ReflectionUtils.makeAccessible(invocable);
    return new ScheduledMethodRunnable(
        target, invocable, qualifier, () -> ObservationRegistry.NOOP) {
      @Override
      public void run() {
        invokeObserved(target, invocable, registrar);
      }
    };
  }

  /** A run has the same timer and trace as that of any scheduled method. */
  private static void invokeObserved(
      Object target, Method method, ScheduledTaskRegistrar registrar) {
    ScheduledTaskObservationContext context = new ScheduledTaskObservationContext(target, method);
    ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
        .observation(
            null,
            CONVENTION,
            () -> context,
            Objects.requireNonNullElse(
                registrar.getObservationRegistry(), ObservationRegistry.NOOP))
        .observe(() -> {
          ReflectionUtils.invokeMethod(method, target, new Object[1]);
          context.setComplete(true);
        });
  }
}
