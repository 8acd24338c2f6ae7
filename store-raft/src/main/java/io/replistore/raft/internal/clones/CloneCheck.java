package io.replistore.raft.internal.clones;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.core.members.MemberEntry;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.clones.Probes.Duplicate;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.Retries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member whose data directory is a copy of a running member's. A copy has the original's
 * name, incarnation and cluster ID, and looks like a member that has moved; only a second live
 * address shows the difference.
 *
 * <p>A member that opens at a new address therefore stays isolated for one round of {@link Probes}.
 * The rounds continue until the cluster has recorded the address, because the original may be down
 * at first.
 */
public final class CloneCheck implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CloneCheck.class);
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(1);

  /** A leader never records a new address while the old one still leads to this member. */
  private static final Duration BETWEEN_ROUNDS_WITH_LEADER = Duration.ofMinutes(1);

  /** How long copies of the other members get to appear, if the configuration suggests some. */
  private static final Duration OTHER_COPIES = Duration.ofSeconds(5);

  private static final String REMEDY =
      " To create a second environment, restore a backup there, which gives it its own cluster ID."
          + " To move a member, stop it before you copy its directory";

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final Probes probes;
  private final Consumer<String> record;
  private final long beganNanos;
  private volatile Consumer<StoreException> stop = failure -> {};
  private volatile boolean closed;

  /**
   * Isolates the member if it has moved, so this must precede opening its port.
   *
   * @param record persists that the directory is a copy; may block
   */
  public CloneCheck(MemberContext context, Consumer<String> record) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.probes = new Probes(members, context.calls());
    this.record = record;
    beganNanos = context.ticker().nanos();
    members.isolation().set(members.otherAddress().isPresent() && !members.isAlone());
  }

  /** Starts probing, once this member can send requests; {@code onClone} stops the member. */
  public void start(Consumer<StoreException> onClone) {
    stop = onClone;
    if (members.isolation().isOn()) {
      round();
    }
  }

  private void round() {
    Optional<String> old = members.otherAddress();
    if (old.isEmpty()) {
      members.isolation().set(false); // replaying the log may reveal the new address
    }
    if (closed || old.isEmpty()) {
      return;
    }
    List<CompletableFuture<Optional<Duplicate>>> searches = new ArrayList<>();
    searches.add(probes.originalAt(old.get()));
    for (MemberEntry other : members.table().members()) {
      if (other.voter() && !other.id().equals(members.self())) {
        searches.add(probes.originalKnownTo(other, old.get()));
      }
      configuredElsewhere(other).ifPresent(address -> searches.add(probes.copyAt(other, address)));
    }
    Retries.begin(() -> first(searches), (found, error) -> end(found));
  }

  /** The first result in list order. */
  private static CompletableFuture<@Nullable Duplicate> first(
      List<CompletableFuture<Optional<Duplicate>>> searches) {
    return CompletableFuture.allOf(searches.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all -> searches.stream().flatMap(one -> one.join().stream()).findFirst().orElse(null));
  }

  private Optional<String> configuredElsewhere(MemberEntry other) {
    String address = config.peers().getOrDefault(other.id(), "");
    boolean isElsewhere = !address.isEmpty() && !address.equals(other.address());
    return Optional.of(address).filter(any -> isElsewhere && !other.id().equals(members.self()));
  }

  private synchronized void end(@Nullable Duplicate found) {
    if (closed) {
      return;
    }
    if (found != null) {
      reject(found);
      return;
    }
    if (members.isolation().isOn()) {
      if (!isConfiguredForAnotherCluster()) {
        members.isolation().set(false);
      } else if (context.ticker().nanos() - beganNanos >= OTHER_COPIES.toNanos()) {
        log.warn(
            "no configured peer is at its address in the running cluster; joining it as a member that has moved. If this data directory is a copy, stop this instance now store={} member={} peers={}",
            members.cluster(),
            members.self(),
            config.peers());
        members.isolation().set(false);
      }
    }
    boolean hasLeader = context.leadership().view().leader() != null;
    Duration pause =
        hasLeader && !members.isolation().isOn() ? BETWEEN_ROUNDS_WITH_LEADER : BETWEEN_ROUNDS;
    context.timing().retries().after(pause, new CompletableFuture<Void>(), this::round);
  }

  /**
   * Whether the stored cluster is running while all configured peers are elsewhere. That alone
   * proves nothing: the list may be outdated, or members may be moving one at a time.
   */
  private boolean isConfiguredForAnotherCluster() {
    List<MemberEntry> listed =
        members.table().members().stream()
            .filter(one -> !one.id().equals(members.self()) && config.peers().containsKey(one.id()))
            .toList();
    return probes.hasFoundRunningPeer()
        && listed.stream().allMatch(one -> configuredElsewhere(one).isPresent());
  }

  private void reject(Duplicate found) {
    members.isolation().set(true);
    MemberId member = found.member();
    String reason =
        "is a copy from a running cluster: member "
            + member
            + " runs at "
            + found.original()
            + ", and a copy of it at "
            + found.copy()
            + "."
            + REMEDY;
    StoreException failure =
        new InvalidConfigException("dataDirectory", config.dataDirectory().toString(), reason);
    try {
      if (member.equals(members.self())) {
        // Otherwise a restart would succeed whenever the original happens to be down.
        record.accept(reason);
      }
    } catch (StoreException e) {
      failure.addSuppressed(e);
    }
    stop.accept(failure);
  }

  /** Once this returns, nothing more is recorded. */
  @Override
  public synchronized void close() {
    closed = true;
  }
}
