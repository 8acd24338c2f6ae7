package io.replistore.simulator.worker;

import java.lang.reflect.Field;

/**
 * Keeps what Spring does once per JVM from making a seed depend on earlier ones. It uses only
 * names, because Spring is not a dependency.
 */
final class SpringState {
  private static final String CACHE_PACKAGE = "org.springframework.test.context.cache.";

  private SpringState() {}

  /** Before the first seed. */
  static void configure() {
    // Only the first application of a JVM would start this thread, and wait for it.
    System.setProperty("spring.backgroundpreinitializer.ignore", "true");
    // The hook would keep the context of every killed process.
    System.setProperty("spring.main.register-shutdown-hook", "false");
  }

  /** Drops the contexts that Spring's test support has cached: their threads have ended. */
  static void reset() {
    try {
      Field cache =
          Class.forName(CACHE_PACKAGE + "DefaultCacheAwareContextLoaderDelegate")
              .getDeclaredField("defaultContextCache");
      cache.setAccessible(true);
      cache.getType().getMethod("reset").invoke(cache.get(null));
    } catch (ClassNotFoundException | NoClassDefFoundError e) {
      // The tests cannot load a context.
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "cannot be simulated: failed to clear the context cache of this version of spring-test",
          e);
    }
  }
}
