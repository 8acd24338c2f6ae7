package io.replistore.core.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a listener is called, and what its failures do. */
class ListenerNotifierTest {
  private final List<String> heard = new ArrayList<>();
  private String newest = "first";

  private final ListenerNotifier turn =
      new ListenerNotifier("a listener of the test", Runnable::run) {
        @Override
        protected void tell() {
          String now = newest;
          call(() -> heard.add(now));
          call(ListenerNotifierTest::fail);
          call(() -> heard.add("after " + now));
        }
      };

  private static void fail() {
    throw new AssertionError("of the listener");
  }

  @Test
  void notifyNews_aCallFails_theNextOnesAreMade() {
    turn.notifyNews();
    newest = "second";
    turn.notifyNews();

    assertThat(heard).containsExactly("first", "after first", "second", "after second");
  }

  @Test
  void close_noFurtherCallBegins() {
    ListenerNotifier[] ended = new ListenerNotifier[1];
    ended[0] =
        new ListenerNotifier("a listener of the test", Runnable::run) {
          @Override
          protected void tell() {
            call(ended[0]::close);
            call(() -> heard.add("after the end"));
          }
        };

    ended[0].notifyNews();
    ended[0].notifyNews();

    assertThat(heard).isEmpty();
  }
}
