package io.replistore.simulator;

import io.replistore.simulator.device.World;
import io.replistore.simulator.worker.Campaign;
import io.replistore.simulator.worker.Worker;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** In the build's JVM, replaces a test by its campaign. In a worker, lets the test run. */
final class SimulatedExtension
    implements BeforeAllCallback, BeforeEachCallback, InvocationInterceptor, ParameterResolver {
  private static final boolean IS_WORKER = System.getProperty(Worker.PROPERTY) != null;

  @Override
  public void beforeAll(ExtensionContext context) {
    beforeEach(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (IS_WORKER) {
      World.current().scheduler().lostFailures().setTestClass(context.getRequiredTestClass());
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Simulation.class;
  }

  @Override
  public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return IS_WORKER ? Simulation.current() : null;
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    onlyInWorker(test);
    if (!IS_WORKER) {
      Simulated options = optionsOf(context);
      new Campaign(
              new Campaign.Test(
                  context.getUniqueId(),
                  context.getRequiredTestClass(),
                  call.getExecutable().getName(),
                  options.seeds(),
                  options.minutesMax()))
          .run();
    }
  }

  private static Simulated optionsOf(ExtensionContext context) {
    Optional<Simulated> own =
        AnnotationSupport.findAnnotation(context.getElement(), Simulated.class);
    return own.orElseGet(() -> optionsOf(context.getParent().orElseThrow()));
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    interceptTestMethod(test, call, context);
  }

  @Override
  public <T> T interceptTestFactoryMethod(
      Invocation<T> factory, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
    factory.skip();
    throw new UnsupportedOperationException(
        "a @TestFactory cannot be simulated; use a @ParameterizedTest");
  }

  @Override
  public void interceptBeforeAllMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    onlyInWorker(method);
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    onlyInWorker(method);
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    onlyInWorker(method);
  }

  @Override
  public void interceptAfterAllMethod(
      Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    onlyInWorker(method);
  }

  private static void onlyInWorker(Invocation<Void> invocation) throws Throwable {
    if (IS_WORKER) {
      invocation.proceed();
    } else {
      invocation.skip();
    }
  }
}
