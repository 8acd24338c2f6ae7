package io.replistore.server.ctl;

import io.replistore.gateway.shaded.grpc.stub.AbstractStub;
import java.util.concurrent.TimeUnit;

/** The command timeout. */
final class Timeouts {
  private Timeouts() {}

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
