package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.backup.BackupTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimedTargetTest {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final ByteArrayOutputStream stored = new ByteArrayOutputStream();
  private final TimedTarget target = new TimedTarget(new Hanging(), threads, Duration.ofMillis(50));

  /** Hangs, ignoring interrupts, in everything but writing the file "good". */
  private final class Hanging implements BackupTarget {
    @Override
    public List<String> list() {
      released.join();
      return List.of();
    }

    @Override
    public void write(String name, Content content) throws IOException {
      if (!name.equals("good")) {
        released.join();
      }
      content.writeTo(stored);
    }

    @Override
    public InputStream read(String name) {
      return new InputStream() {
        @Override
        public int read() {
          released.join();
          return -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
          return read();
        }
      };
    }

    @Override
    public void delete(String name) {
      released.join();
    }
  }

  @AfterEach
  void release() {
    released.complete(null);
    threads.shutdownNow();
  }

  @Test
  void write_hangs_timesOutAndDoesNotBlockTheNext() throws Exception {
    assertThatThrownBy(() -> target.write("bad", out -> out.write(1)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("writing bad timed out");

    await().ignoreExceptions().untilAsserted(() -> target.write("good", out -> out.write(2)));

    released.complete(null);
    threads.shutdown();
    assertThat(threads.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    assertThat(stored.toByteArray()).as("the abandoned write").containsOnly(2);
  }

  @Test
  void write_uploadTakesLongerThanTheTimeout_succeedsOnARetry() {
    BackupTarget.Content slow =
        out -> new CompletableFuture<>().completeOnTimeout("", 150, TimeUnit.MILLISECONDS).join();

    await().ignoreExceptions().untilAsserted(() -> target.write("good", slow));
  }

  @Test
  void otherCalls_hang_timeOut() {
    assertThatThrownBy(target::list).hasMessageContaining("timed out");
    assertThatThrownBy(() -> target.delete("a")).hasMessageContaining("timed out");
    assertThatThrownBy(() -> target.read("a").readAllBytes()).hasMessageContaining("timed out");
  }
}
