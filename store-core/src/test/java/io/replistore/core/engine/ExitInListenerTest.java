package io.replistore.core.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A listener exits the JVM while a shutdown hook closes the store. This must not deadlock. */
class ExitInListenerTest {
  /** A close that waits for the listener takes at least this long, on any machine. */
  private static final long LISTENER_WAIT_MILLIS = 5_000;

  /** One fast close proves it: on a busy machine any single attempt may be slow. */
  @Test
  void close_inAShutdownHook_doesNotWaitForTheListenerThatExits() {
    await().until(ExitInListenerTest::closeMillis, millis -> millis < LISTENER_WAIT_MILLIS);
  }

  private static long closeMillis() throws IOException, InterruptedException {
    Process process = start();
    String millis = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).isEqualTo(3);
    return Long.parseLong(millis);
  }

  private static Process start() throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            Exiting.class.getName())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /** The child process. */
  static final class Exiting {
    private Exiting() {}

    public static void main(String[] args) {
      ReplicatedStore store = InMemoryStore.create();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> close(store)));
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
      long begin = System.nanoTime();
      store.close();
      System.out.println(NANOSECONDS.toMillis(System.nanoTime() - begin));
    }
  }
}
