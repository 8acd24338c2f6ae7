package example;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.ObjectName;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/** Process-wide state that a library must not change. */
record Host(Map<String, Object> state) {
  private static final String OUR_PROPERTIES = "io.replistore.";

  static Host now() {
    Map<String, Object> state = new HashMap<>();
    state.put("system properties", properties());
    state.put(
        "default exception handler", String.valueOf(Thread.getDefaultUncaughtExceptionHandler()));
    state.put("standard output", System.out);
    state.put("standard error", System.err);
    state.put("management beans", beans());
    return new Host(state);
  }

  void requireUnchanged() {
    Map<String, Object> now = now().state();
    state.forEach((what, before) -> Check.same(now.get(what), before, what));
  }

  private static Map<Object, Object> properties() {
    Properties all = (Properties) System.getProperties().clone();
    Map<Object, Object> hosts = new TreeMap<>(all);
    hosts.keySet().removeIf(key -> key.toString().startsWith(OUR_PROPERTIES));
    return hosts;
  }

  private static Set<String> beans() {
    Set<String> names = new TreeSet<>();
    for (ObjectName name : ManagementFactory.getPlatformMBeanServer().queryNames(null, null)) {
      names.add(name.getCanonicalName());
    }
    return names;
  }

  /** The class of the SIGUSR2 handler; empty on platforms without that signal. */
  static String signalHandler() {
    Signal signal;
    try {
      signal = new Signal("USR2");
    } catch (IllegalArgumentException e) {
      return "";
    }
    // The only way to read the handler is to replace it.
    SignalHandler handler = Signal.handle(signal, SignalHandler.SIG_IGN);
    Signal.handle(signal, handler);
    return handler.toString().replaceFirst("@.*", "");
  }

  /** The threads that keep the JVM from ending. */
  static Set<String> nonDaemonThreads() {
    Set<String> names = new TreeSet<>();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!thread.isDaemon() && thread != Thread.currentThread() && thread.isAlive()) {
        names.add(thread.getName());
      }
    }
    return names;
  }
}
