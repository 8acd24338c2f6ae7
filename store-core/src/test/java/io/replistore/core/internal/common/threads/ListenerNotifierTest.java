package io.replistore.core.internal.common.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a listener is called, and what its failures do. */
class ListenerNotifierTest {
  private final List<String> received = new ArrayList<>();
  private String newest = "first";

  private final ListenerNotifier notifier =
      new ListenerNotifier("a listener of the test", Runnable::run) {
        @Override
        protected void report() {
          String now = newest;
          call(() -> received.add(now));
          call(ListenerNotifierTest::fail);
          call(() -> received.add("after " + now));
        }
      };

  private static void fail() {
    throw new AssertionError("thrown by the listener");
  }

  @Test
  void notifyNews_aCallFails_theNextOnesAreMade() {
    notifier.signal();
    newest = "second";
    notifier.signal();

    assertThat(received).containsExactly("first", "after first", "second", "after second");
  }

  @Test
  void close_noFurtherCallBegins() {
    ListenerNotifier[] ended = new ListenerNotifier[1];
    ended[0] =
        new ListenerNotifier("a listener of the test", Runnable::run) {
          @Override
          protected void report() {
            call(ended[0]::close);
            call(() -> received.add("after the end"));
          }
        };

    ended[0].signal();
    ended[0].signal();

    assertThat(received).isEmpty();
  }
}
