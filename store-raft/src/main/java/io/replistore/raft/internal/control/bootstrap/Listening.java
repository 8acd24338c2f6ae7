package io.replistore.raft.internal.control.bootstrap;

import io.replistore.core.internal.common.util.HostPort;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Rule;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * How long an empty member listens for a running one before it may bootstrap: for as long as that
 * can need to reach it.
 *
 * @param shortest the time to which a waiting request can reduce {@code period}
 */
public record Listening(Duration period, Duration shortest) {
  /** For a member that is known to belong to a new cluster. */
  public static final Listening NONE = new Listening(Duration.ZERO, BootstrapPolicy.LISTENING_MIN);

  /** Members poll a missing one once per election timeout. */
  private static final int ELECTION_TIMEOUTS = 5;

  /**
   * How long a JVM remembers by default that a name did not resolve, as that of a pod that is gone.
   */
  private static final Duration NEGATIVE_DNS_TTL = Duration.ofSeconds(10);

  public static Listening of(RaftStoreConfig config, Rule rule) {
    Duration polls = config.electionTimeout().multipliedBy(ELECTION_TIMEOUTS);
    Duration min = rule == Rule.ALONE ? BootstrapPolicy.WAIT_MIN : BootstrapPolicy.LISTENING_MIN;
    Duration period = Collections.max(List.of(polls, min));
    String host = hostOf(config);
    boolean isOrchestrated = config.voters().isPresent() || config.restoreFrom().isPresent();
    if (rule != Rule.ALONE && isOrchestrated && isInDns(host)) {
      period = period.plus(NEGATIVE_DNS_TTL);
    }
    // A test on one machine must not wait, and may have chosen short timeouts.
    boolean isLocalTest =
        rule == Rule.ALL
            && config.voters().isEmpty()
            && config.discovery().isEmpty()
            && Set.of("localhost", "127.0.0.1", "[::1]").contains(host);
    return isLocalTest
        ? new Listening(min, Duration.ZERO)
        : new Listening(period, BootstrapPolicy.LISTENING_MIN);
  }

  /** Whether no other machine can reach this member. */
  public static boolean isLoopback(RaftStoreConfig config) {
    String host = hostOf(config);
    return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
  }

  private static String hostOf(RaftStoreConfig config) {
    return HostPort.hostOf(config.selfAddress());
  }

  private static boolean isInDns(String host) {
    return !host.equals("localhost")
        && !host.startsWith("[")
        && !host.chars().allMatch(c -> c == '.' || Character.isDigit(c));
  }
}
