package io.replistore.simulator.worker;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Map;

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
      clear(cache.get(null));
    } catch (ClassNotFoundException | NoClassDefFoundError e) {
      // The tests cannot load a context.
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "cannot be simulated: failed to clear the context cache of this version of spring-test",
          e);
    }
  }

  /** The cache's own method closes the contexts, which waits for their dead threads. */
  private static void clear(Object cache) throws IllegalAccessException {
    for (Field field : cache.getClass().getDeclaredFields()) {
      field.setAccessible(true);
      if (field.get(cache) instanceof Map<?, ?> map) {
        map.clear();
      } else if (field.get(cache) instanceof Collection<?> collection) {
        collection.clear();
      }
    }
  }
}
