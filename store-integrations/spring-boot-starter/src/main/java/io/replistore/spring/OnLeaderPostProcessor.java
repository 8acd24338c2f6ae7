package io.replistore.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.EmbeddedValueResolverAware;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.StringValueResolver;

/**
 * Restricts {@link OnLeader} methods to the leader, and joins their elections. Like {@code @Async},
 * it uses Spring's own proxies and needs no AspectJ.
 */
final class OnLeaderPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements SmartInitializingSingleton, EmbeddedValueResolverAware {
  private static final long serialVersionUID = 1;
  private static final Logger log = LoggerFactory.getLogger(OnLeaderPostProcessor.class);

  private final transient ObjectProvider<LeaderElections> elections;

  /** The election for each annotation value; resolved once, because properties may change. */
  private final transient Map<String, String> names = new ConcurrentHashMap<>();

  private transient StringValueResolver placeholders = value -> value;
  private volatile boolean canJoin;

  OnLeaderPostProcessor(ObjectProvider<LeaderElections> elections) {
    this.elections = elections;
    this.advisor =
        new DefaultPointcutAdvisor(
            // Also matches an annotation on an implemented or overridden method.
            new AnnotationMatchingPointcut(null, OnLeader.class, true), new OnlyOnLeader());
    setProxyTargetClass(true);
    setBeforeExistingAdvisors(true);
    // Before @Scheduled is processed, so that the scheduler calls the proxy.
    setOrder(Ordered.LOWEST_PRECEDENCE - 1);
  }

  @Override
  public void setEmbeddedValueResolver(StringValueResolver resolver) {
    placeholders = resolver;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopUtils.getTargetClass(bean);
    if (!AnnotationUtils.isCandidateClass(type, OnLeader.class)) {
      return bean; // skips scanning JDK and Spring classes
    }
    Map<Method, OnLeader> methods =
        MethodIntrospector.selectMethods(
            type,
            (MethodIntrospector.MetadataLookup<OnLeader>) OnLeaderPostProcessor::annotationOf);
    if (methods.isEmpty()) {
      return bean;
    }
    methods.keySet().forEach(method -> check(method, type));
    methods.values().forEach(this::electionOf);
    if (canJoin) {
      join();
    }
    return super.postProcessAfterInitialization(bean, name);
  }

  private String electionOf(OnLeader annotation) {
    return names.computeIfAbsent(annotation.value(), this::resolve);
  }

  private String resolve(String value) {
    String name = placeholders.resolveStringValue(value);
    if (name == null || name.isEmpty() || name.contains("${")) {
      throw new IllegalStateException(
          "@OnLeader(\"%s\") resolves to \"%s\", which is not an election name; set the property"
              .formatted(value, name));
    }
    return name;
  }

  private static void check(Method method, Class<?> type) {
    if (method.getReturnType() != void.class) {
      throw new IllegalStateException(
          "@OnLeader needs a method that returns void, because it may not run: " + method);
    }
    if (!isOverridable(method, type)) {
      throw new IllegalStateException(
          "@OnLeader needs a method that a proxy can override, so none that is private, static or"
              + " final: "
              + method);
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

  /** Joins this late because a class with such a method may declare a bean that the store needs. */
  @Override
  public void afterSingletonsInstantiated() {
    elections.getIfUnique(); // may create lazy beans with jobs, whose lookup would be circular
    canJoin = true;
    if (!names.isEmpty()) {
      join();
    }
  }

  private void join() {
    LeaderElections all = elections.getIfAvailable();
    if (all == null) {
      log.warn(
          "@OnLeader methods do not run because replistore.enabled is false names={}",
          names.values());
    } else {
      names.values().forEach(all::join);
    }
  }

  private static @Nullable OnLeader annotationOf(Method method) {
    return AnnotatedElementUtils.findMergedAnnotation(method, OnLeader.class);
  }

  private final class OnlyOnLeader implements MethodInterceptor {
    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
      Object target = invocation.getThis();
      Method method =
          AopUtils.getMostSpecificMethod(
              invocation.getMethod(), target == null ? null : target.getClass());
      OnLeader annotation = annotationOf(method);
      if (annotation == null) {
        return invocation.proceed();
      }
      LeaderElections all = elections.getIfAvailable();
      if (all != null) { // Without a store there is no leader.
        all.runIfLeader(electionOf(annotation), invocation::proceed);
      }
      return null;
    }
  }
}
