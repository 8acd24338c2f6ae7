package example;

import io.replistore.api.ReplicatedStore;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;

/** Three members; one is restarted, one catches up by a snapshot, the leader goes away. */
final class Scenario {
  private static final long OFTEN = 50;
  private static final long NEVER = 1_000_000;

  private Scenario() {}

  static void run(Path root) throws Exception {
    try (Members members = new Members(root, Duration.ofMillis(500))) {
      members.start("a", OFTEN);
      members.start("b", OFTEN);
      // Takes no snapshots itself: what it has of them later, it was sent.
      members.start("c", NEVER);
      write(members.get("b"), "first-", 60);
      members.requireOnAll("first-", 60);
      System.out.println("consumer: three members agree");

      members.stop("b");
      members.start("b", OFTEN);
      members.requireOnAll("first-", 60);
      System.out.println("consumer: a member is back");

      members.stop("c");
      for (int i = 0; i < 6; i++) {
        write(members.get("a"), "round" + i + "-", 60);
      }
      members.requireLogsCut();
      members.start("c", NEVER);
      for (int i = 0; i < 6; i++) {
        members.requireOnAll("round" + i + "-", 60);
      }
      File[] snapshots = members.directory("c").resolve("snapshot").toFile().listFiles();
      Check.that(snapshots != null && snapshots.length > 0, "c was sent a snapshot");
      System.out.println("consumer: a member caught up by snapshot " + snapshots[0].getName());

      String leader = members.leader();
      members.stop(leader);
      members.leader();
      write(members.get(leader.equals("a") ? "b" : "a"), "last-", 10);
      members.start(leader, leader.equals("c") ? NEVER : OFTEN);
      members.requireOnAll("last-", 10);
      System.out.println("consumer: the leader went, and is back");
    }
  }

  /** One after the other, because writes that come together share an entry of the log. */
  private static void write(ReplicatedStore store, String prefix, int count) {
    for (int i = 0; i < count; i++) {
      store.kv().put(prefix + i, "v" + i);
    }
  }
}
