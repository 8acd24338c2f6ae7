package io.replistore.server.ctl;

import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs a command on machines that have no etcdctl. */
public final class Ctl {
  private static final String HELP =
      """
      get KEY [END]     [--prefix --from-key --rev N --limit N --keys-only --print-value-only]
      put KEY VALUE     [--lease ID --prev-kv]
      del KEY [END]     [--prefix --from-key]
      watch KEY [END]   [--prefix --from-key --rev N --prev-kv]
      endpoint health | status
      member list | add --peer-urls=URL [--learner] | promote ID | remove ID
      alarm list
      move-leader ID
      snapshot save FILE
      finalize-upgrade  (ends the rollback window; cannot be undone)

      Global flags: --endpoints HOST:PORT,...  --cacert FILE  --cert FILE  --key FILE
      --command-timeout 5s  --user NAME:PASSWORD
      """;

  private final Arguments arguments;
  private final PrintStream out;

  private Ctl(Arguments arguments, PrintStream out) {
    this.arguments = arguments;
    this.out = out;
  }

  /** Runs {@code arguments}; returns the exit code. */
  public static int run(
      List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
    if (arguments.isEmpty() || arguments.contains("--help")) {
      out.print(HELP);
      return 0;
    }
    try {
      return new Ctl(new Arguments(arguments, environment), out).run();
    } catch (CtlException e) {
      err.println("Error: " + e.getMessage());
    } catch (StatusRuntimeException e) {
      Status status = e.getStatus();
      err.println(
          "Error: "
              + (status.getDescription() == null ? status.getCode() : status.getDescription()));
    }
    return 1;
  }

  private int run() {
    String command = arguments.word(0, "the command");
    switch (command) {
      case "endpoint" -> {
        return new MemberCommands(arguments, out).endpoints() ? 0 : 1;
      }
      case "get", "put", "del", "watch" ->
          onFirstReachable(endpoint -> new KeyCommands(arguments, out, endpoint).run(command));
      case "member", "alarm", "move-leader", "snapshot", "finalize-upgrade" ->
          onFirstReachable(endpoint -> new MemberCommands(arguments, out).run(command, endpoint));
      default -> throw new CtlException("unknown command " + command + "; see --help");
    }
    return 0;
  }

  /** Tries the endpoints in order until one is reachable. */
  private void onFirstReachable(Consumer<Endpoint> action) {
    List<String> addresses = Endpoint.addresses(arguments);
    for (int i = 0; i < addresses.size(); i++) {
      try (Endpoint endpoint = Endpoint.open(addresses.get(i), arguments)) {
        action.accept(endpoint);
        return;
      } catch (StatusRuntimeException e) {
        boolean isUnreached =
            e.getStatus().getCode() == Status.Code.UNAVAILABLE
                && e.getStatus().getCause() instanceof ConnectException;
        if (!isUnreached || i == addresses.size() - 1) {
          throw e;
        }
      }
    }
  }
}
