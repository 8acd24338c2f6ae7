package io.replistore.spring.internal.config;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.lang.reflect.Constructor;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refreshes beans if the application has Spring Cloud Context. It is called by reflection, because
 * it is optional.
 */
record CloudRefresh(ConfigurableApplicationContext context) {
  private static final Log log = Slf4jLog.of(CloudRefresh.class);
  private static final String EVENT =
      "org.springframework.cloud.context.environment.EnvironmentChangeEvent";
  private static final String REBINDER = "configurationPropertiesRebinder";

  /** Notifies Spring Cloud's listeners of a change that concerns no bean. */
  boolean announce(Set<String> names) {
    return publish(this, names); // the rebinder only accepts the context as the source
  }

  /**
   * Rebinds {@code ConfigurationProperties} beans, and replaces the beans in the refresh scope. All
   * are refreshed, because any of them may read the environment or copy from another bean.
   *
   * @return false if a step has failed
   */
  boolean refresh(Set<String> names) {
    boolean isComplete = publish(context, names);
    Object scope = new RefreshScopeHooks(context).scope();
    if (scope != null) {
      isComplete &= attempt("the refresh scope", () -> call(scope, "refreshAll"));
      isComplete &= context.getBean(RefreshedWork.class).isComplete();
    }
    return isComplete;
  }

  /** Whether a refresh passes new values to that singleton. */
  boolean rebinds(ConfiguredBean bean) {
    return bean.isBoundBySetters()
        && context.containsBean(REBINDER)
        && call(context.getBean(REBINDER), "getNeverRefreshable") instanceof Set<?> excluded
        && !excluded.contains(bean.name())
        && !excluded.contains(bean.type().getName());
  }

  /** Whether rebinding restores the default of a deleted property. */
  boolean restoresDefaults(ConfiguredBean bean) {
    return Stream.of(bean.type().getDeclaredConstructors())
        .anyMatch(one -> one.getParameterCount() == 0);
  }

  private boolean publish(Object source, Set<String> names) {
    ClassLoader loader = context.getClassLoader();
    if (!ClassUtils.isPresent(EVENT, loader)) {
      return true;
    }
    Constructor<?> event =
        Objects.requireNonNull(
            ClassUtils.getConstructorIfAvailable(
                ClassUtils.resolveClassName(EVENT, loader), Object.class, Set.class));
    return attempt(
        "listeners of EnvironmentChangeEvent",
        () -> context.publishEvent(BeanUtils.instantiateClass(event, source, names)));
  }

  private static @Nullable Object call(Object target, String method) {
    return ReflectionUtils.invokeMethod(ClassUtils.getMethod(target.getClass(), method), target);
  }

  /** Logs a failure without its message, which may quote a secret. */
  static boolean attempt(String target, Runnable step) {
    try {
      step.run();
      return true;
    } catch (Exception e) { // A bean may throw a checked exception without declaring it.
      Throwable root = NestedExceptionUtils.getMostSpecificCause(e);
      Exception withoutValues = new Exception(root.getClass().getName());
      withoutValues.setStackTrace(root.getStackTrace());
      log.error("cannot refresh beans target={}", target, withoutValues);
      return false;
    }
  }
}
