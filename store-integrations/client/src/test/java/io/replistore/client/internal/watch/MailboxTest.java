package io.replistore.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.threads.StartsSuspended;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MailboxTest {
  private final Mailbox.Limits limits = new Mailbox.Limits(100, 1_000, new AtomicLong());

  private Mailbox mailbox() {
    return new Mailbox(signal -> {}, task -> {}, limits, () -> {}, () -> {});
  }

  private static WatchSignal events() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      var source = store.watch().pull(KeyRange.all());
      store.kv().put("k", "");
      return source.next(Duration.ZERO).orElseThrow();
    }
  }

  @Test
  void source_getsAQueuedSignalAsItResumes_withoutAListenerThread() {
    class Source implements WatchListener, StartsSuspended {
      int signals;

      @Override
      public void onSignal(WatchSignal signal) {
        signals++;
      }
    }
    Source source = new Source();
    Mailbox mailbox = new Mailbox(source, task -> {}, limits, () -> {}, () -> {});
    mailbox.add(events(), 100);
    assertThat(source.signals).isZero();

    mailbox.resume();

    assertThat(source.signals).isOne();
  }

  @Test
  void manySuspendedWatchers_leaveHalfOfTheBudgetToAListener() {
    WatchSignal events = events();
    for (int i = 0; i < 10_000; i++) {
      Mailbox suspended = mailbox();
      suspended.suspend();
      suspended.add(events, 100);
      assertThat(suspended.shed()).hasSize(i < 5 ? 0 : 1);
    }

    Mailbox running = mailbox();
    running.add(events, 500);

    assertThat(running.shed()).isEmpty();
    assertThat(running.isFull()).isFalse();
  }
}
