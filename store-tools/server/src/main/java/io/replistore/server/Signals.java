package io.replistore.server;

import java.lang.reflect.Proxy;

/** Handles termination signals. */
final class Signals {
  private Signals() {}

  /**
   * Makes the process exit with status 0 when it is stopped. The JVM's default is non-zero, which
   * systemd and other supervisors treat as a failure.
   */
  static void exitGracefully() {
    exitGracefully("INT");
    exitGracefully("TERM");
  }

  /**
   * Uses reflection, because the compiler warns about these classes although they have no
   * alternative.
   */
  private static void exitGracefully(String name) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object end =
          Proxy.newProxyInstance(
              handler.getClassLoader(),
              new Class<?>[] {handler},
              (proxy, method, arguments) -> {
                System.exit(0);
                return null;
              });
      signal
          .getMethod("handle", signal, handler)
          .invoke(null, signal.getConstructor(String.class).newInstance(name), end);
    } catch (ReflectiveOperationException e) {
      // If the JVM does not forward the signal, its default exit status applies.
    }
  }
}
