package io.replistore.server;

import io.replistore.api.error.RequestException;
import io.replistore.api.internal.LoggedFailure;
import io.replistore.gateway.EtcdGateway;
import io.replistore.server.ctl.Ctl;
import java.util.List;

/** Entry point of {@code store-server}: a member with an etcd gateway, or an emergency client. */
public final class Main {
  private static final String HELP =
      """
      Runs a Replistore member that serves the etcd v3 API.

        store-server --name a --data-dir data/a \\
            --listen-client-urls http://127.0.0.1:2379

      Accepts the flags, environment variables (ETCD_*) and configuration file of etcd 3.6.
      --console serves a read-only web console at http://127.0.0.1:2379/console/
      --console-operations also lets its users release locks, rerun jobs and repair queues
      --console-config-changes also lets them erase the histories of configurations
      --finalize-upgrade-after 7d is how long an upgrade can be rolled back; also 0 or never
      For the built-in client, run: store-server ctl --help
      The runnable jar takes the same arguments: java -jar store-server.jar --name a
      """;

  private Main() {}

  /** Runs until the process is signaled to stop, or cannot continue. */
  public static void main(String[] arguments) throws InterruptedException {
    List<String> words = List.of(arguments);
    if (!words.isEmpty() && words.getFirst().equals("ctl")) {
      System.exit(Ctl.runProcess(words.subList(1, words.size())));
    }
    if (words.contains("--help") || words.contains("-help") || words.contains("-h")) {
      System.out.print(HELP);
      return;
    }
    if (words.contains("--version") || words.contains("-version")) {
      System.out.println("etcd Version: " + EtcdGateway.PROTOCOL_VERSION);
      return;
    }
    try {
      serve(words);
    } catch (UsageException | RequestException e) {
      System.err.println("error: " + e.getMessage());
      System.exit(1);
    }
  }

  private static void serve(List<String> words) throws InterruptedException {
    Signals.exitGracefully();
    Shutdown shutdown = Shutdown.watch(Shutdown.CLOSE_MAX);
    Flags flags = Flags.of(words, System.getenv());
    StoreServer server = flags.use(() -> open(flags));
    Systemd systemd = new Systemd();
    Runtime.getRuntime().addShutdownHook(new Thread(systemd::stopping, "notify-stopping"));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> close(server), "shutdown"));
    Thread ready = new Thread(() -> reportReadiness(server, systemd), "ready");
    ready.setDaemon(true); // A removed member would wait for a leader forever.
    ready.start();
    shutdown.await(() -> server.store().status().failure(), RemovalWatch.watch(server.store()));
  }

  private static StoreServer open(Flags flags) {
    LogLevel.set(flags);
    return StoreServer.open(flags);
  }

  private static void reportReadiness(StoreServer server, Systemd systemd) {
    if (server.awaitReady()) {
      systemd.ready();
    }
  }

  private static void close(StoreServer server) {
    try {
      server.close();
    } catch (RuntimeException e) {
      LoggedFailure.of(e).printStackTrace();
      Runtime.getRuntime().halt(1); // during shutdown, nothing else changes the exit status
    }
  }
}
