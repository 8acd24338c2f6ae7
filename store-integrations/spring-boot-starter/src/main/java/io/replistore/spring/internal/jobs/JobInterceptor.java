package io.replistore.spring.internal.jobs;

import io.replistore.api.coordination.HeldPartition;
import io.replistore.core.internal.recipes.job.ownership.JobBody;
import io.replistore.core.internal.recipes.job.ownership.JobKind;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;

/** Runs an annotated method for the leadership or the partitions that this instance holds. */
record JobInterceptor(JobCatalog catalog) implements MethodInterceptor {
  @Override
  public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    Object target = Objects.requireNonNull(invocation.getThis());
    Method method =
        AopUtils.getMostSpecificMethod(
            invocation.getMethod(), AopProxyUtils.ultimateTargetClass(target));
    if (JobMethods.annotationOf(method) == null) {
      return invocation.proceed();
    }
    Optional<Ownership> ownership =
        catalog.ownershipOf(method); // Without a store there is no owner.
    if (ownership.isPresent()) {
      run(ownership.get(), (ProxyMethodInvocation) invocation, method);
    }
    return null;
  }

  private void run(Ownership ownership, ProxyMethodInvocation invocation, Method method)
      throws Throwable {
    Duration timeout = catalog.definitionOf(method).runTimeout();
    boolean isLeader = ownership.scope().kind() == JobKind.LEADER;
    // Each clone passes through the remaining advice, so a partition gets its own transaction.
    JobBody body =
        isLeader
            ? run -> invocation.proceed()
            : run -> invocation.invocableClone(run.hold().fenced()).proceed();
    HeldPartition partition = isLeader ? null : (HeldPartition) invocation.getArguments()[0];
    RunCarrier.Carried due = RunCarrier.runOf(invocation);
    if (due != null) {
      due.execute(timeout, body);
    } else if (!catalog.isDisabled(method) || ownership.isPermanent()) {
      ownership.join();
      ownership.call(partition, timeout, body);
    } else if (isLeader) {
      ownership.visit(timeout, body);
    }
  }
}
