package io.replistore.examples.demo;

/** Cleans up if the JVM shuts down before the demo has finished. */
final class OnInterrupt implements AutoCloseable {
  private final Thread hook;

  OnInterrupt(Runnable cleanUp) {
    hook = new Thread(cleanUp, "demo-clean-up");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is already shutting down, so the hook runs.
    }
  }
}
