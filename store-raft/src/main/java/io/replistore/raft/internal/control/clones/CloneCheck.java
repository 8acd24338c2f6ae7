package io.replistore.raft.internal.control.clones;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.control.clones.CloneSearch.Duplicate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops a member whose data directory is a copy of a running member's. A copy has the original's
 * name, incarnation and cluster ID, and looks like a member that has moved; only a second live
 * address shows the difference.
 *
 * <p>A member that opens at a new address therefore stays isolated for one round of {@link
 * CloneSearch}. The rounds continue until the cluster has recorded the address, because the
 * original may be down at first.
 *
 * <p>If its listed peers are all elsewhere too, it sends nothing but probes to the stored
 * addresses, and stops as soon as any member is found running at one.
 */
public final class CloneCheck implements AutoCloseable {
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(1);

  /** A leader never records a new address while the old one still leads to this member. */
  private static final Duration BETWEEN_ROUNDS_WITH_LEADER = Duration.ofMinutes(1);

  private static final String REMEDY =
      " To create a second environment, restore a backup there, which gives it its own cluster ID."
          + " To move a member, stop it before you copy its directory";

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final CloneSearch search;
  private final ListedPeers listed;
  private final Notes notes;
  private final Consumer<StoreException> stop;
  private volatile boolean closed;
  private final CompletableFuture<Void> firstVerdict = new CompletableFuture<>();

  /**
   * Isolates the member if it has moved, so this must precede opening its port.
   *
   * @param notes record that the directory is a copy
   * @param stop stops the member
   */
  public CloneCheck(
      MemberContext context, Prober prober, Notes notes, Consumer<StoreException> stop) {
    this.stop = stop;
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.search = new CloneSearch(members, context.calls(), prober);
    this.notes = notes;
    this.listed = new ListedPeers(config, members);
    members.addresses().avoid(listed::isLeftBehind);
    members.isolation().set(members.otherAddress().isPresent() && !members.isAlone());
  }

  /**
   * Starts probing and the member, once it can send requests. Isolation does not keep a sole voter
   * from committing, so that one first waits for the verdict.
   */
  public void start(Runnable startMember) {
    if (!members.isolation().isOn()) {
      startMember.run();
    } else if (members.isOnlyVoter()) {
      round();
      firstVerdict.join();
      startMember.run();
    } else {
      startMember.run();
      round();
    }
  }

  private void round() {
    Optional<String> old = members.otherAddress();
    if (old.isEmpty()) {
      members.isolation().set(false); // replaying the log may reveal the new address
    }
    if (closed || old.isEmpty()) {
      firstVerdict.complete(null);
      return;
    }
    List<CompletableFuture<Optional<Duplicate>>> duplicates = new ArrayList<>();
    List<CompletableFuture<Optional<MemberEntry>>> stayed = new ArrayList<>();
    duplicates.add(search.originalAt(old.get()));
    for (MemberEntry other : members.table().members()) {
      if (other.id().equals(members.self())) {
        continue;
      }
      if (other.voter()) {
        duplicates.add(search.originalKnownTo(other, old.get()));
      }
      Optional<String> elsewhere = listed.elsewhere(other);
      elsewhere.ifPresent(address -> duplicates.add(search.copyAt(other, address)));
      if (listed.areAllElsewhere()) {
        stayed.add(search.stillAtStoredAddress(other, elsewhere));
      }
    }
    Retries.begin(
        () -> first(duplicates).thenCombine(first(stayed), this::verdict),
        (rejection, error) -> {
          try {
            end(rejection, stop);
          } finally {
            firstVerdict.complete(null);
          }
        });
  }

  /** The first result in list order. */
  private static <T> CompletableFuture<Optional<T>> first(
      List<CompletableFuture<Optional<T>>> searches) {
    return CompletableFuture.allOf(searches.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> searches.stream().flatMap(one -> one.join().stream()).findFirst());
  }

  /**
   * Why this member must stop.
   *
   * @param isPermanent whether no change of the configuration can make the directory usable
   */
  private record Rejection(String reason, boolean isPermanent) {}

  private @Nullable Rejection verdict(Optional<Duplicate> duplicate, Optional<MemberEntry> stayed) {
    return duplicate
        .map(this::asCopy)
        .or(() -> stayed.filter(any -> listed.areAllElsewhere()).map(this::asMisplaced))
        .orElse(null);
  }

  private Rejection asCopy(Duplicate found) {
    return new Rejection(
        "is a copy from a running cluster: member "
            + found.member()
            + " runs at "
            + found.original()
            + ", and a copy of it at "
            + found.copy()
            + "."
            + REMEDY,
        found.member().equals(members.self()));
  }

  private Rejection asMisplaced(MemberEntry stayed) {
    return new Rejection(
        "may be a copy from a running cluster: member "
            + stayed.id()
            + " still runs at "
            + stayed.address()
            + ", but this member has a new address and lists no peer at its stored address. If"
            + " this member has moved, list the peers' current addresses in "
            + (config.peers().isEmpty() ? "join." : "peers.")
            + REMEDY,
        false);
  }

  private synchronized void end(
      @Nullable Rejection rejection, Consumer<StoreException> onRejected) {
    if (closed) {
      return;
    }
    closed = rejection != null;
    members.isolation().set(rejection != null);
    if (rejection != null) {
      onRejected.accept(recorded(rejection));
      return;
    }
    boolean hasLeader = context.leadership().view().leader() != null;
    Duration pause = hasLeader ? BETWEEN_ROUNDS_WITH_LEADER : BETWEEN_ROUNDS;
    context.timing().retries().after(pause, new CompletableFuture<Void>(), this::round);
  }

  /**
   * Isolates this instance and marks its directory, because {@link NameCheck} has waited too long
   * for the member of its name to stop. Stopping closes the connections, so that follows {@code
   * lastCall}.
   */
  void rejectAsDuplicate(String reason, Supplier<CompletableFuture<Boolean>> lastCall) {
    end(
        new Rejection(reason, true),
        failure -> Retries.begin(lastCall, (response, error) -> stop.accept(failure)));
  }

  private StoreException recorded(Rejection rejection) {
    String directory = config.dataDirectory().toString();
    StoreException failure =
        new InvalidConfigException("dataDirectory", directory, rejection.reason());
    try {
      if (rejection.isPermanent()) {
        // Otherwise a restart would succeed whenever the original happens to be down.
        notes.write(Note.CLONED, rejection.reason());
      }
    } catch (StoreException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  /** Once this returns, nothing more is recorded. */
  @Override
  public synchronized void close() {
    closed = true;
  }
}
