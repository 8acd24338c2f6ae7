package example;

import java.nio.file.Path;
import java.time.Duration;

/** Two Raft implementations in one JVM, both with a group of the same name. */
public final class Coexistence {
  private Coexistence() {}

  public static void main(String[] args) throws Exception {
    Path root = Path.of(args[0]);
    switch (args[1]) {
      case "theirs-first" -> theirsFirst(root);
      case "ours-first" -> oursFirst(root);
      default -> throw new IllegalArgumentException(args[1]);
    }
    System.out.println("coexistence: done");
    // Stock jraft leaves threads that keep the JVM alive.
    System.exit(0);
  }

  /** Runs the whole life cycle of our cluster while the host's Raft group is running. */
  private static void theirsFirst(Path root) throws Exception {
    try (HostRaftGroup theirs = new HostRaftGroup(root.resolve("theirs"), Members.CLUSTER);
        TheirCalls calls = new TheirCalls()) {
      String handler = Host.signalHandler();
      Object statics = Statics.theirs();
      Host host = Host.now();
      long written = theirs.written();

      Scenario.run(root.resolve("ours"));

      host.requireUnchanged();
      Check.same(Statics.theirs(), statics, "their static state");
      Check.same(Host.signalHandler(), handler, "their handler of SIGUSR2");
      Statics.requireApart();
      theirs.requireAlive();
      calls.requireAlive();
      System.out.println(
          "coexistence: they wrote " + (theirs.written() - written) + " times meanwhile");
    }
  }

  /** Runs the whole life cycle of the host's Raft group while our cluster is running. */
  private static void oursFirst(Path root) throws Exception {
    // Long, so that a busy machine does not change the leader either.
    try (Members members = new Members(root.resolve("ours"), Duration.ofSeconds(10))) {
      members.start("a", 50);
      members.start("b", 50);
      members.start("c", 50);
      String leader = members.leader();
      members.get(leader).kv().put("k0", "v0");
      long term = members.get(leader).status().term().value();

      try (HostRaftGroup theirs = new HostRaftGroup(root.resolve("theirs"), Members.CLUSTER);
          TheirCalls calls = new TheirCalls()) {
        members.get("b").kv().put("k1", "v1");
        theirs.requireAlive();
        calls.requireAlive();
        Statics.requireApart();
      }

      members.get("c").kv().put("k2", "v2");
      members.requireOnAll("k", 3);
      Check.same(members.leader(), leader, "our leader");
      Check.same(members.get(leader).status().term().value(), term, "our term");
    }
  }
}
