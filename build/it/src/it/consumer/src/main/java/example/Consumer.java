package example;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import sun.misc.Signal;

/** An application that checks that closed stores leave its process unchanged. */
public final class Consumer {
  private Consumer() {}

  public static void main(String[] args) throws Exception {
    Path root = Path.of(args[0]);
    Set<String> threads = Host.nonDaemonThreads();
    Host host = Host.now();
    String handler = Host.signalHandler();

    Scenario.run(root.resolve("members"));

    host.requireUnchanged();
    Check.same(Host.signalHandler(), handler, "handler of SIGUSR2");
    Check.eventually(() -> threads.containsAll(Host.nonDaemonThreads()), "no thread is left");
    System.out.println("consumer: the host is as it was");
    requireSignalIsTheHosts(root.resolve("signal"));
    System.out.println("consumer: done");
  }

  /** Raft implementations like to dump their state on this signal. */
  private static void requireSignalIsTheHosts(Path root) throws Exception {
    if (Host.signalHandler().isEmpty()) {
      System.out.println("consumer: there is no SIGUSR2 here");
      return;
    }
    CountDownLatch received = new CountDownLatch(1);
    Signal signal = new Signal("USR2");
    Signal.handle(signal, s -> received.countDown());
    try (Members members = new Members(root, Duration.ofMillis(500))) {
      members.start("a", 10);
      Signal.raise(signal);
      Check.that(received.await(10, TimeUnit.SECONDS), "the host receives its signal");
    }
    System.out.println("consumer: SIGUSR2 is the host's");
  }
}
