package io.replistore.spring.internal.jobs;

import io.replistore.core.internal.recipes.job.ownership.JobBody;
import io.replistore.core.internal.recipes.job.schedule.DueRun;
import java.lang.reflect.Method;
import java.time.Duration;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;

/**
 * Carries a scheduled run from the scheduler, through Spring's task, to the bean's proxy. There it
 * attaches the run to the invocation, ahead of advice such as {@code @Async}, which continues the
 * invocation on another thread.
 */
final class RunCarrier implements MethodInterceptor {
  private static final RunCarrier INSTANCE = new RunCarrier();
  private static final String ATTRIBUTE = DueRun.class.getName();
  private static final ThreadLocal<@Nullable Carried> ENTERING = new ThreadLocal<>();

  /** A run of {@code method} that has started on {@code scheduler}. */
  record Carried(DueRun run, Method method, Thread scheduler) {
    void execute(Duration timeout, JobBody body) throws Throwable {
      if (!run.execute(timeout, body) && scheduler == Thread.currentThread()) {
        throw new RunSkipped();
      }
    }
  }

  /** Keeps Spring from reporting a success if the hold was lost just before the call. */
  private static final class RunSkipped extends RuntimeException {
    private static final long serialVersionUID = 1;

    RunSkipped() {
      super("the run has moved to another instance", null, false, false);
    }
  }

  private RunCarrier() {}

  /** Calls Spring's {@code task}, and returns whether the proxy has taken {@code run}. */
  static boolean carry(DueRun run, Method method, Runnable task) {
    ENTERING.set(new Carried(run, method, Thread.currentThread()));
    try {
      task.run();
      return ENTERING.get() == null;
    } catch (RunSkipped e) {
      return false; // It was only meant for Spring's observation.
    } finally {
      ENTERING.remove();
    }
  }

  private static @Nullable Carried take(Method method) {
    Carried carried = ENTERING.get();
    if (carried == null || !carried.method().getName().equals(method.getName())) {
      return null;
    }
    ENTERING.remove();
    return carried;
  }

  /** Call it when the proxy has all its other advice. */
  static void addTo(Advised proxy) {
    boolean isNeeded =
        proxy.getAdvisorCount() > 1
            && !(proxy.getAdvisors()[0].getAdvice() instanceof JobInterceptor);
    if (isNeeded && !proxy.isFrozen() && proxy.indexOf(INSTANCE) < 0) {
      proxy.addAdvice(0, INSTANCE);
    }
  }

  /** The scheduled run that makes this call; null if the application makes it. */
  static @Nullable Carried runOf(ProxyMethodInvocation invocation) {
    return invocation.getUserAttribute(ATTRIBUTE) instanceof Carried run
        ? run
        : take(invocation.getMethod());
  }

  @Override
  public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    ((ProxyMethodInvocation) invocation).setUserAttribute(ATTRIBUTE, take(invocation.getMethod()));
    return invocation.proceed();
  }
}
