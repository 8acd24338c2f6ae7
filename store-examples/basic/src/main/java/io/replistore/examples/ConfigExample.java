package io.replistore.examples;

import io.replistore.api.Revision;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;

/** A configuration that all members of a cluster share. */
public final class ConfigExample {
  /** The configuration and its validation. */
  record Limits(int rate, String mode) {
    Limits {
      if (rate < 1) {
        throw new IllegalArgumentException("rate must be positive");
      }
    }
  }

  private static final ConfigReader<Limits> READER =
      values -> new Limits(values.integer("rate", 100), values.text("mode", "fast"));

  private ConfigExample() {}

  /** Updates the configuration on one member of three, and prints what another one sees. */
  public static void main(String[] args) {
    // In production, each process opens its own member with RaftStore.
    try (TestCluster cluster = TestCluster.open()) {
      ConfigView<Limits> here = open(cluster.member("a"));
      ConfigView<Limits> there = open(cluster.member("b"));
      System.out.println("at first: " + there.value());

      Revision changed =
          here.change(edit -> edit.put("rate", "200").put("mode", "slow")).revision();
      there.await(changed).join();
      System.out.println("changed: " + there.value());

      try {
        here.change(edit -> edit.put("rate", "0"));
      } catch (ConfigRejectedException e) {
        System.out.println(e.getMessage());
      }

      // A direct put bypasses validation, but every view rejects the value.
      Revision put = cluster.member("c").store().kv().put("/limits/rate", "-1").revision();
      there.await(put).join();
      System.out.println("in force: " + there.value());
      System.out.println("rejected: " + there.rejected().orElseThrow().cause().getMessage());
    }
  }

  private static ConfigView<Limits> open(TestMember member) {
    return member.store().coordination().config("/limits/", READER);
  }
}
