package io.replistore.core.internal.store.mvcc.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** Jar minimizers remove the classes that Caffeine loads by name. */
class MinimizedJarTest {
  private static final String GENERATED = "com\\.github\\.benmanes\\.caffeine\\.cache\\.[A-Z]+";

  private final Set<String> missing = new TreeSet<>();

  /** Runs in its own class loader. */
  public static final class Application implements Callable<List<String>> {
    @Override
    public List<String> call() {
      try (ReplicatedStore store = InMemoryStore.create()) {
        store.kv().put("a", "1");
        String first = store.kv().get("a").utf8();
        store.kv().put("a", "2");
        return List.of(first, store.kv().get("a").utf8());
      }
    }
  }

  @Test
  void get_withoutCaffeinesGeneratedClasses_readsWithoutTheCache() throws Exception {
    assertThat(runMinimized()).isEqualTo(List.of("1", "2"));
    assertThat(missing).isNotEmpty();
  }

  private Object runMinimized() throws Exception {
    URL[] classPath =
        Stream.of(
                Application.class,
                ReadCache.class,
                ReplicatedStore.class,
                Caffeine.class,
                Logger.class)
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
            .toArray(URL[]::new);
    try (URLClassLoader loader =
        new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.matches(GENERATED)) {
              missing.add(name);
              throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
          }
        }) {
      Class<?> application = loader.loadClass(Application.class.getName());
      return ((Callable<?>) application.getConstructor().newInstance()).call();
    }
  }
}
