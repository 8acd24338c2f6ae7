package io.replistore.server.ctl;

import io.replistore.gateway.shaded.grpc.stub.AbstractStub;
import java.util.concurrent.TimeUnit;

/** The command timeout. */
final class Timeouts {
  static final String REMEDY = "raise --command-timeout, or pass another member in --endpoints";

  private Timeouts() {}

  /** Replaces gRPC's description of an exceeded deadline, which lists its internal state. */
  static String describe(String address, Arguments arguments) {
    return address + " has not responded within " + seconds(arguments) + " s";
  }

  /** The stub with the timeout of the command, in whole seconds. */
  static <S extends AbstractStub<S>> S limited(S stub, Arguments arguments) {
    return stub.withDeadlineAfter(seconds(arguments), TimeUnit.SECONDS);
  }

  static long seconds(Arguments arguments) {
    String text = arguments.text("command-timeout", "5s");
    if (!text.matches("[0-9]{1,6}s")) {
      throw new CtlException("--command-timeout must be seconds such as 5s, but is " + text);
    }
    return Long.parseLong(text.substring(0, text.length() - 1));
  }
}
