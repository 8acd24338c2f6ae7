package io.replistore.simulator.agent;

import java.util.List;

/** How much of a class is rewritten. Each level includes those before it. */
enum Depth {
  /** Only the methods that hooks name. */
  ADVICE,

  /** Calls and monitors. The real monitors stay, because real threads use the class too. */
  JDK,

  /** Exception handlers and static initializers. Its threads lose the CPU only when they wait. */
  LIBRARY,

  /** Scheduling points. */
  PREEMPTIBLE;

  private static final List<String> JDK_PARTS =
      List.of(
          "java/util/concurrent/",
          "java/util/ImmutableCollections$",
          "java/util/Collections$Synchronized",
          "java/util/Date",
          "java/util/GregorianCalendar",
          "java/util/Timer",
          "java/time/Clock$");

  /** Their hooks would call them again, or they use only the thread's real ID. */
  private static final List<String> JDK_EXCEPTIONS =
      List.of("java/util/concurrent/locks/LockSupport", "java/util/concurrent/ThreadLocalRandom");

  private static final String SHADED = "io/replistore/raft/shaded/";
  private static final String SHADED_GRPC = "io/replistore/gateway/shaded/";
  private static final String JRAFT = SHADED + "alipay/sofa/jraft/";

  /** Registries that are filled on first use, which would make the first run of a JVM differ. */
  private static final List<String> REGISTRIES =
      List.of(JRAFT + "util/ThreadPoolsFactory", JRAFT + "util/StorageOptionsFactory");

  /** Its finally block must run in a killed thread too, or a static map keeps the whole run. */
  private static final String CLEANS_UP = JRAFT + "util/RpcFactoryHelper";

  static Depth ofJdk(String name) {
    return startsWithAny(name, JDK_PARTS) && !startsWithAny(name, JDK_EXCEPTIONS) ? JDK : ADVICE;
  }

  /**
   * Threads are preempted in the code under test: Replistore, jraft, and the application's class
   * directories and snapshot jars. Other libraries keep caches that make runs depend on each other.
   */
  static Depth of(String name, String location) {
    if (name.startsWith("org/rocksdb/") || name.equals(CLEANS_UP)) {
      return ADVICE;
    }
    if (name.startsWith(SHADED) || name.startsWith(SHADED_GRPC)) {
      return name.startsWith(JRAFT) && !startsWithAny(name, REGISTRIES) ? PREEMPTIBLE : LIBRARY;
    }
    boolean isTested =
        name.startsWith("io/replistore/")
            || location.endsWith("/")
            || location.contains("-SNAPSHOT");
    return isTested ? PREEMPTIBLE : LIBRARY;
  }

  private static boolean startsWithAny(String name, List<String> prefixes) {
    for (String prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
