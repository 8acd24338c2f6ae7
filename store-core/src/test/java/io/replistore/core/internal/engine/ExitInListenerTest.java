package io.replistore.core.internal.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A callback exits the JVM while a shutdown hook closes the store. This must not deadlock. */
class ExitInListenerTest {
  /** A close polls its threads. One that waited for the listener would do so far more often. */
  private static final long WAITS_MAX = 25;

  @ParameterizedTest
  @ValueSource(strings = {"listener", "handler"})
  void close_inAShutdownHook_doesNotWaitForTheCallbackThatExits(String callback) throws Exception {
    Process process = start(callback);

    String waits = new String(process.getInputStream().readAllBytes(), UTF_8).strip();

    assertThat(process.waitFor()).isEqualTo(3);
    assertThat(Long.parseLong(waits)).isLessThan(WAITS_MAX);
  }

  private static Process start(String callback) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            Exiting.class.getName(),
            callback)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /** The child process. */
  static final class Exiting {
    private Exiting() {}

    public static void main(String[] args) {
      ReplicatedStore store = InMemoryStore.create();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> close(store)));
      if (args[0].equals("handler")) {
        store.coordination().election("e").worker(leadership -> System.exit(3));
        new CompletableFuture<>().join();
      }
      store
          .watch()
          .key(
              "k",
              signal -> {
                if (!signal.events().isEmpty()) {
                  System.exit(3);
                }
              });
      store.kv().put("k", "v");
    }

    private static void close(ReplicatedStore store) {
      store.close();
      long id = Thread.currentThread().threadId();
      System.out.println(ManagementFactory.getThreadMXBean().getThreadInfo(id).getWaitedCount());
    }
  }
}
