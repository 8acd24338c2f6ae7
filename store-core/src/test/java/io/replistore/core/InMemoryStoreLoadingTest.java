package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.Lease;
import io.replistore.core.time.ManualTicker;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An application's unit tests load neither native code nor Raft. */
class InMemoryStoreLoadingTest {
  @Test
  void create_withoutRocksDbAndRaftClasses_works() throws Exception {
    try (Rejecting loader = new Rejecting()) {
      Class<?> use = loader.loadClass(Use.class.getName());
      assertThat(use.getClassLoader()).isSameAs(loader);

      use.getMethod("run").invoke(null);

      assertThat(loader.rejected).isEmpty();
    }
  }

  /** Runs in the restricted class loader. */
  public static final class Use {
    private Use() {}

    public static void run() {
      ManualTicker ticker = new ManualTicker();
      try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker))) {
        Lease lease = store.leases().grant(Duration.ofSeconds(10));
        store.kv().put("live", "up", o -> o.lease(lease.id()));
        ticker.advance(Duration.ofSeconds(11));
        if (store.kv().get("live").exists()) {
          throw new AssertionError("the lease has not expired");
        }
      }
    }
  }

  /** A class loader that hides part of the class path. */
  private static final class Rejecting extends URLClassLoader {
    final List<String> rejected = new ArrayList<>();

    Rejecting() throws IOException {
      super(classPath(), ClassLoader.getPlatformClassLoader());
    }

    private static URL[] classPath() throws MalformedURLException {
      String path =
          System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
      List<URL> urls = new ArrayList<>();
      for (String entry : path.split(File.pathSeparator)) {
        urls.add(Path.of(entry).toUri().toURL());
      }
      return urls.toArray(URL[]::new);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith("org.rocksdb.") || name.contains(".jraft.")) {
        rejected.add(name);
        throw new ClassNotFoundException(name);
      }
      return super.loadClass(name, resolve);
    }
  }
}
