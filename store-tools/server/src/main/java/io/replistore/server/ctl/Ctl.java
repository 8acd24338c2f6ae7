package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.internal.Runbook;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The built-in client: etcdctl's commands for an emergency, and the admin views and operations. */
public final class Ctl {
  private final Arguments arguments;
  private final InputStream in;
  private final PrintStream out;
  private final PrintStream err;

  private Ctl(Arguments arguments, InputStream in, PrintStream out, PrintStream err) {
    this.arguments = arguments;
    this.in = in;
    this.out = out;
    this.err = err;
  }

  /** Runs the last {@code arguments} of this process; returns the exit code. */
  public static int runProcess(List<String> arguments) {
    TypedArguments typed = TypedArguments.ofThisProcess();
    // Without a locale, the JVM would print a question mark for each character beyond ASCII.
    boolean isAscii = typed.charset().equals(US_ASCII);
    PrintStream out = isAscii ? new PrintStream(System.out, true, UTF_8) : System.out;
    PrintStream err = isAscii ? new PrintStream(System.err, true, UTF_8) : System.err;
    try {
      return run(typed.restore(arguments), System.getenv(), System.in, out, err);
    } catch (CtlException e) {
      err.println("Error: " + e.getMessage());
      return 1;
    }
  }

  /** Runs {@code arguments} with an empty standard input; returns the exit code. */
  public static int run(
      List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
    return run(arguments, environment, InputStream.nullInputStream(), out, err);
  }

  static int run(
      List<String> arguments,
      Map<String, String> environment,
      InputStream in,
      PrintStream out,
      PrintStream err) {
    AdminCommands admin = new AdminCommands();
    Syntax syntax = new Syntax(admin);
    if (arguments.isEmpty() || arguments.contains("--help")) {
      out.print(syntax.help(arguments));
      return 0;
    }
    try {
      return new Ctl(syntax.parse(arguments, environment), in, out, err).run(syntax, admin);
    } catch (CtlException e) {
      err.println(Output.printable(syntax.withoutSecrets("Error: " + e.getMessage(), arguments)));
    } catch (StatusRuntimeException e) {
      Status status = e.getStatus();
      err.println(
          syntax.withoutSecrets(
              "Error: "
                  + (status.getDescription() == null ? status.getCode() : status.getDescription()),
              arguments));
    }
    return 1;
  }

  private int run(Syntax syntax, AdminCommands admin) {
    String command = arguments.word(0, "the command");
    switch (command) {
      case "endpoint" -> {
        return new MemberCommands(arguments, out).endpoints() ? 0 : 1;
      }
      case "put" -> {
        // Standard input can be read only once, however many endpoints are tried.
        PutRequest request = KeyCommands.putRequest(arguments, in);
        onFirstReachable(endpoint -> new KeyCommands(arguments, out, endpoint).put(request));
      }
      case "get", "del", "watch" ->
          onFirstReachable(endpoint -> new KeyCommands(arguments, out, endpoint).run(command));
      case "member", "alarm", "move-leader", "snapshot", "compact", "finalize-upgrade" ->
          onFirstReachable(endpoint -> new MemberCommands(arguments, out).run(command, endpoint));
      default ->
          onFirstReachable(endpoint -> {
            admin.connect(new AdminClient(endpoint), new Output(out, err, arguments.isOn("json")));
            syntax.runAdminCommand();
          });
    }
    return 0;
  }

  /** Tries the endpoints in order until one is reachable and can check the login. */
  private void onFirstReachable(Consumer<Endpoint> action) {
    List<String> failures = new ArrayList<>();
    boolean isAnyRunning = false;
    for (String address : Endpoint.addresses(arguments)) {
      try (Endpoint endpoint = Endpoint.open(address, arguments)) {
        action.accept(endpoint);
        return;
      } catch (StatusRuntimeException e) {
        Status status = e.getStatus();
        if (status.getCause() instanceof NotReadyException) {
          isAnyRunning = true;
          failures.add(String.valueOf(status.getDescription()));
        } else if (status.getCode() == Status.Code.UNAVAILABLE
            && status.getCause() instanceof ConnectException) {
          failures.add("cannot connect to " + address);
        } else if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
          failures.add(
              Timeouts.describe(address, arguments)
                  + "; if the command was a change, it may still take effect");
          throw new CtlException(String.join("; ", failures) + "; " + Timeouts.REMEDY);
        } else {
          throw e;
        }
      }
    }
    if (!isAnyRunning) {
      failures.add("start that member or pass another in --endpoints; see " + Runbook.MEMBER);
    }
    throw new CtlException(String.join("; ", failures));
  }
}
