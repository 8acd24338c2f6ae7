package io.replistore.simulator.worker;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.regex.Pattern;

/** Lets workers add their coverage to the file of the JaCoCo agent that runs in the build's JVM. */
final class Coverage {
  private static final Pattern AGENT =
      Pattern.compile("-javaagent:.*?jacoco[^/\\\\=]*\\.jar(=.*)?");

  private Coverage() {}

  /** The option that has started JaCoCo in this JVM. */
  private static Optional<String> agent() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(AGENT.asMatchPredicate())
        .findFirst();
  }

  static boolean isMeasured() {
    return agent().isPresent();
  }

  /** The option for a worker. Of two values for one setting, JaCoCo uses the last. */
  static Optional<String> workerOption() {
    return agent()
        .map(own -> own + (own.contains(".jar=") ? "," : "=") + "output=file,append=true");
  }

  /** Appends this JVM's coverage. JaCoCo locks the file, so workers may do that concurrently. */
  static void write() throws IOException {
    if (isMeasured()) {
      try {
        Object agent = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent").invoke(null);
        Class.forName("org.jacoco.agent.rt.IAgent")
            .getMethod("dump", boolean.class)
            .invoke(agent, false);
      } catch (ReflectiveOperationException e) {
        throw new IOException("cannot write the JaCoCo coverage of a simulation", e);
      }
    }
  }
}
