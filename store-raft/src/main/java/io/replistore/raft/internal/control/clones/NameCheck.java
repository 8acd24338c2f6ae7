package io.replistore.raft.internal.control.clones;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.MessageText;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops an empty instance whose name belongs to a running member. It looks like that member after
 * the loss of its disk, so the leader would let it take over at the member's next restart. The
 * instance stops itself and marks its directory, which outlasts failovers and restarts, and works
 * with leaders of any release.
 *
 * <p>A step of the control loop; any thread may read the alarm.
 */
public final class NameCheck {
  private static final Logger log = LoggerFactory.getLogger(NameCheck.class);

  /** The member gets no notice of the duplicate's end. */
  private static final Duration ALARM_TIME = Duration.ofMinutes(10);

  private final MemberContext context;
  private final Members members;
  private final KnownPeers peers;
  private final CloneSearch search;
  private final MemberSettings own;
  private final Executor loop;
  private final CloneCheck clones;
  private final LongSupplier base;
  private final Set<MemberId> asked = new HashSet<>();
  private boolean hasProbedDiscovered;
  private volatile @Nullable Conflict conflict;

  private record Conflict(String text, boolean isDuplicate, long nanos) {}

  /**
   * {@code base} identifies the backup that this member's directory was restored from; 0 for none.
   */
  public NameCheck(
      MemberContext context,
      Prober prober,
      MemberSettings own,
      Executor loop,
      CloneCheck clones,
      LongSupplier base) {
    this.context = context;
    this.members = context.members();
    this.peers = prober.known();
    this.search = new CloneSearch(members, context.calls(), prober);
    this.own = own;
    this.loop = loop;
    this.clones = clones;
    this.base = base;
  }

  /**
   * Asks each member that has data where this name runs, and looks there. At most once per round.
   */
  public void step() {
    if (!isEmpty()) {
      return;
    }
    for (MemberId id : members.contacts()) {
      if (peers.state(id).isIntact() && asked.add(id)) {
        follow(search.originalKnownTo(PeerCalls.Target.member(id), members.selfAddress()));
      }
    }
    // An instance that joins by discovery alone knows no member to ask.
    if (members.others().isEmpty() && members.addresses().hasDiscovered() && !hasProbedDiscovered) {
      hasProbedDiscovered = true;
      members.addresses().discovered().forEach(address -> follow(search.originalAt(address)));
    }
  }

  private void follow(CompletableFuture<Optional<CloneSearch.Duplicate>> result) {
    CompletableFuture<?> unused =
        result.thenAccept(
            found ->
                found.ifPresent(duplicate -> loop.execute(() -> onFound(duplicate.original()))));
  }

  /** The search repeats, because the member may be down at first. */
  public void onRound() {
    asked.clear();
    hasProbedDiscovered = false;
  }

  /** A restored member starts a cluster of its own, so it replaces no member of the old one. */
  private boolean isEmpty() {
    return context.lifecycle().state().isTentative()
        && !peers.own().hasEntries()
        && base.getAsLong() == 0;
  }

  private void onFound(String original) {
    if (conflict != null || !isEmpty()) {
      return;
    }
    conflict = new Conflict("", true, context.ticker().nanos()); // The failure has the text.
    // An announcement of its own name shows the member the conflict.
    PeerCalls.Target member = new PeerCalls.Target(members.self(), original, true);
    clones.rejectAsDuplicate(
        "belongs to a duplicate: "
            + describe(original, members.selfAddress())
            + ". The rejected directory is",
        () -> context.calls().call(member, PeerCall.ANNOUNCE, own, Prober.FIRST_CONTACT_TIMEOUT));
  }

  /**
   * An empty instance at {@code address} has announced itself with this member's name. Any thread.
   */
  public void onNamesake(String address) {
    loop.execute(
        () -> {
          String text = describe(members.selfAddress(), address);
          if (peers.own().hasEntries() && !alarm().equals(Optional.of(text))) {
            conflict = new Conflict(text, false, context.ticker().nanos());
            log.warn(
                "duplicate member name: {} store={} member={}",
                MessageText.line(text, 1_000),
                members.cluster(),
                members.self());
          }
        });
  }

  private String describe(String original, String duplicate) {
    return "member "
        + members.self()
        + " is running at "
        + original
        + ", and an instance with the same name was started at "
        + duplicate
        + ". Give that instance its own name and a new data directory. To replace the member instead, stop it first, and then restart that instance with a new data directory";
  }

  /** The text of the alarm; empty if it is not raised. */
  public Optional<String> alarm() {
    return Optional.ofNullable(conflict)
        .filter(
            last ->
                last.isDuplicate()
                    || context.ticker().nanos() - last.nanos() < ALARM_TIME.toNanos())
        .map(Conflict::text);
  }
}
