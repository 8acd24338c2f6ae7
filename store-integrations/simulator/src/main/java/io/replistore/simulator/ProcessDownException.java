package io.replistore.simulator;

/** A simulated process is down, or was killed during a call, whose outcome is then unknown. */
public final class ProcessDownException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  ProcessDownException(String process, String state) {
    super("process " + process + " " + state);
  }
}
