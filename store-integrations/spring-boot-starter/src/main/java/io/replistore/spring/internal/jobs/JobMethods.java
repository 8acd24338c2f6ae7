package io.replistore.spring.internal.jobs;

import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.core.internal.recipes.job.ownership.JobKind;
import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ObjectUtils;

/**
 * Finds the {@link OnLeader} and {@link OnPartitions} methods of a bean, and determines how Spring
 * calls them.
 */
final class JobMethods {
  private static final Set<String> LIFECYCLE_ANNOTATIONS =
      Set.of(
          "jakarta.annotation.PostConstruct",
          "jakarta.annotation.PreDestroy",
          "javax.annotation.PostConstruct",
          "javax.annotation.PreDestroy");

  /** Each bean is examined several times, and a prototype for each of its instances. */
  private static final Map<Class<?>, Map<Method, Annotation>> BY_TYPE =
      new ConcurrentReferenceHashMap<>();

  private JobMethods() {}

  static Map<Method, Annotation> of(Object bean) {
    return BY_TYPE.computeIfAbsent(AopUtils.getTargetClass(bean), JobMethods::find);
  }

  private static Map<Method, Annotation> find(Class<?> type) {
    if (!AnnotationUtils.isCandidateClass(type, List.of(OnLeader.class, OnPartitions.class))) {
      return Map.of(); // skips scanning JDK and Spring classes
    }
    return MethodIntrospector.selectMethods(
        type, (MethodIntrospector.MetadataLookup<Annotation>) JobMethods::annotationOf);
  }

  /**
   * The methods of a bean that Spring may never have introspected, such as a registered singleton.
   * Empty if its class refers to an optional dependency that is absent.
   */
  static Set<Method> ofUnprocessed(Class<?> type) {
    try {
      return BY_TYPE.computeIfAbsent(type, JobMethods::find).keySet();
    } catch (IllegalStateException | LinkageError e) {
      return Set.of();
    }
  }

  static @Nullable Annotation annotationOf(Method method) {
    OnPartitions partitions =
        AnnotatedElementUtils.findMergedAnnotation(method, OnPartitions.class);
    return partitions != null
        ? partitions
        : AnnotatedElementUtils.findMergedAnnotation(method, OnLeader.class);
  }

  static JobKind kindOf(Method method) {
    return annotationOf(method) instanceof OnPartitions ? JobKind.PARTITIONS : JobKind.LEADER;
  }

  /** The method's annotation, for messages. */
  static String label(Method method) {
    return label(kindOf(method));
  }

  static String label(JobKind kind) {
    return kind == JobKind.LEADER ? "@OnLeader" : "@OnPartitions";
  }

  /** Whether Spring's own processor of {@code @Scheduled} would reject a bean of that type. */
  static boolean hasScheduledPartitions(Class<?> type) {
    return ofUnprocessed(type).stream()
        .anyMatch(method -> kindOf(method) == JobKind.PARTITIONS && !schedules(method).isEmpty());
  }

  /** Tests the declared type of each bean, without creating any. */
  static boolean anyBean(ConfigurableListableBeanFactory beans, Predicate<Class<?>> condition) {
    for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
      Class<?> type = beans.getType(name, false);
      if (type != null && condition.test(type)) {
        return true;
      }
    }
    return false;
  }

  static Object unproxied(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : unproxied(target);
  }

  /** Rejects a method without an election, or that a proxy cannot skip or call per partition. */
  static void check(Method method, Class<?> type) {
    require(
        method.getReturnType() == void.class,
        method,
        "a method that returns void, because it may not run");
    require(
        isOverridable(method, type),
        method,
        "a method that a proxy can override, so none that is private, static or final");
    requireName(method);
    if (annotationOf(method) instanceof OnPartitions partitions) {
      require(
          !AnnotatedElementUtils.hasAnnotation(method, OnLeader.class),
          method,
          "a method without @OnLeader, because it runs on every instance that owns partitions");
      require(
          List.of(method.getParameterTypes()).equals(List.of(HeldPartition.class)),
          method,
          "a method whose only parameter is a HeldPartition");
      require(
          partitions.count() >= 1 && partitions.count() <= PartitionGroup.COUNT_MAX,
          method,
          "a count from 1 to " + PartitionGroup.COUNT_MAX + ", not " + partitions.count());
    }
  }

  static void requireName(Method method) {
    require(
        !(annotationOf(method) instanceof OnLeader leader && leader.value().isEmpty()),
        method,
        "the name of an election, such as @OnLeader(\"billing\"). If a deployed version has no"
            + " name here, write @OnLeader(\"default\") to keep its election and its recorded runs");
  }

  static void require(boolean isMet, Method method, String need) {
    if (!isMet) {
      throw new IllegalStateException(label(method) + " needs " + need + ": " + method);
    }
  }

  /** Whether a subclass in the package of {@code type} can override it. */
  private static boolean isOverridable(Method method, Class<?> type) {
    int modifiers = method.getModifiers();
    if ((modifiers & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) != 0) {
      return false;
    }
    return (modifiers & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
        || method.getDeclaringClass().getPackageName().equals(type.getPackageName());
  }

  /** Whether it is an init or destroy method, which Spring calls on the bean, not on its proxy. */
  static boolean isLifecycleCallback(
      Method method, Object bean, @Nullable AbstractBeanDefinition definition) {
    if (method.getParameterCount() > 0) {
      return false;
    }
    String name = method.getName();
    String[] init = definition == null ? null : definition.getInitMethodNames();
    String[] destroy = definition == null ? null : definition.getDestroyMethodNames();
    boolean isInferred = ObjectUtils.containsElement(destroy, AbstractBeanDefinition.INFER_METHOD);
    return ObjectUtils.containsElement(init, name)
        || ObjectUtils.containsElement(destroy, name)
        || (name.equals("afterPropertiesSet") && bean instanceof InitializingBean)
        || (name.equals("destroy") && bean instanceof DisposableBean)
        || (name.equals("close") && destroy == null && bean instanceof AutoCloseable)
        || (isInferred
            && Modifier.isPublic(method.getModifiers())
            && Set.of("close", "shutdown").contains(name))
        || MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.SUPERCLASS).stream()
            .anyMatch(found -> LIFECYCLE_ANNOTATIONS.contains(found.getType().getName()));
  }

  static Set<Scheduled> schedules(Method method) {
    return AnnotatedElementUtils.getMergedRepeatableAnnotations(
        method, Scheduled.class, Schedules.class);
  }

  /** Whether {@code cron = "-"} leaves the schedule without a trigger. */
  static boolean isDisabled(Scheduled schedule, UnaryOperator<String> placeholders) {
    return placeholders.apply(schedule.cron()).equals(Scheduled.CRON_DISABLED)
        && schedule.fixedDelay() < 0
        && schedule.fixedRate() < 0
        && placeholders.apply(schedule.fixedDelayString()).isEmpty()
        && placeholders.apply(schedule.fixedRateString()).isEmpty();
  }

  /** Whether it has more than an initial delay. */
  static boolean repeats(Scheduled schedule) {
    return schedule.fixedDelay() >= 0
        || schedule.fixedRate() >= 0
        || !(schedule.cron() + schedule.fixedDelayString() + schedule.fixedRateString()).isEmpty();
  }
}
