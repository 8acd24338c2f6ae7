package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsSockets;
import io.replistore.raft.testing.TestCluster;
import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application is undeployed while its application server keeps running. */
@NeedsSockets
class RedeployTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path directory;

  @Test
  void close_applicationClassLoader_canBeCollected() throws Exception {
    WeakReference<ClassLoader> stopped = runInLoaderOfItsOwn(Application.class);

    runInLoaderOfItsOwn(Neighbour.class);
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          System.gc();
          return stopped.get() == null;
        });
  }

  @SuppressWarnings("unchecked")
  private WeakReference<ClassLoader> runInLoaderOfItsOwn(Class<? extends Consumer<Path>> type)
      throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader ofTheServer = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader); // as application servers do
      Object application = loader.loadClass(type.getName()).getConstructor().newInstance();
      ((Consumer<Path>) application).accept(directory);
      return new WeakReference<>(loader);
    } finally {
      thread.setContextClassLoader(ofTheServer);
    }
  }

  private static URL[] classPath() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String path : System.getProperty("java.class.path").split(File.pathSeparator)) {
      urls.add(Path.of(path).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  /** Opens, uses and closes a store on the server's thread. */
  public static final class Application implements Consumer<Path> {
    @Override
    public void accept(Path directory) {
      RaftStoreConfig config =
          RaftStoreConfig.builder()
              .clusterName("deployed")
              .self("a", "127.0.0.1:" + TcpCluster.freePorts(1).get(0))
              .dataDirectory(directory)
              .build();
      try (ReplicatedStore store = RaftStore.open(config)) {
        store.kv().put("k", "v");
        store.kv().get("k");
        for (int i = 0; i < 20; i++) { // enough for the counter to pause once
          store.coordination().counter("c").incrementAndGet();
        }
        var queue = store.coordination().queue("q");
        queue.add("item");
        try (var consumer = queue.consumer()) {
          assertThat(consumer.take(TIMEOUT)).isPresent();
        }
        store.coordination().lock("l").lock(TIMEOUT).close();
        var semaphore = store.coordination().semaphore("s", 2);
        assertThat(semaphore.tryAcquire(2)).isPresent();
        assertThatThrownBy(() -> semaphore.acquire(1, Duration.ofMillis(200)))
            .isInstanceOf(StoreException.class);
        store.watch().key("k", signal -> {}).close();
      }
      try (TestCluster cluster = TestCluster.open()) {
        MemberId next = MemberId.of(cluster.followers().get(0).name());
        cluster.leader().store().cluster().transferLeadership(next);
      }
    }
  }

  /**
   * Compares and hashes records. For each of the two, the JDK retains a component type of the last
   * record class until another class takes its place or until memory is low.
   */
  public static final class Neighbour implements Consumer<Path> {
    private record Compared(Neighbour component) {}

    @Override
    public void accept(Path directory) {
      assertThat(new Compared(this)).isEqualTo(new Compared(this));
      assertThat(new Compared(this)).hasSameHashCodeAs(new Compared(this));
    }
  }
}
