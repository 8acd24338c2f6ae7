package io.replistore.raft.internal.control.clones;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.notes.Notes;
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

/**
 * Isolates an empty instance while its name belongs to a running member. A replacement takes over
 * when that member has shut down. A duplicate would do so at the member's next restart, so after an
 * overlap that is longer than any shutdown, the instance stops and marks its directory. The empty
 * instance decides alone, which outlasts failovers and works with members of any release.
 *
 * <p>A step of the control loop; any thread may read the alarm.
 */
public final class NameCheck {
  private static final Log log = Slf4jLog.of(NameCheck.class);

  /** The member gets no notice of the duplicate's end. */
  private static final Duration ALARM_TIME = Duration.ofMinutes(10);

  /** Covers a load balancer's drain of 5 minutes, and the grace period that follows. */
  private static final Duration OVERLAP_MAX = Duration.ofMinutes(10);

  /** One failed probe, as after a connection reset, does not show that the member has gone. */
  private static final Duration ABSENCE_MIN = Duration.ofSeconds(5);

  private final MemberContext context;
  private final Members members;
  private final KnownPeers peers;
  private final CloneSearch search;
  private final MemberSettings own;
  private final Executor loop;
  private final CloneCheck clones;
  private final LongSupplier base;
  private final Overlap overlap;
  private final Set<MemberId> asked = new HashSet<>();
  private boolean hasProbedDiscovered;
  private volatile boolean isRejected;

  /** On the empty instance: the address of the member that it waits for. */
  private volatile @Nullable String awaited;

  /** On the member: the last notice from an empty instance. */
  private volatile @Nullable Notice notice;

  private record Notice(String text, long nanos) {}

  /**
   * {@code base} identifies the backup that this member's directory was restored from; 0 for none.
   */
  public NameCheck(
      MemberContext context,
      Prober prober,
      MemberSettings own,
      Executor loop,
      CloneCheck clones,
      LongSupplier base,
      Notes notes) {
    this.context = context;
    this.members = context.members();
    this.peers = prober.known();
    this.search = new CloneSearch(members, context.calls(), prober);
    this.own = own;
    this.loop = loop;
    this.clones = clones;
    this.base = base;
    this.overlap = new Overlap(notes, context.ticker());
  }

  /**
   * Asks each member that has data where this name runs, and looks there. At most once per round.
   */
  public void step() {
    if (awaited != null || !isEmpty()) {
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
    var _ =
        result.thenAccept(found ->
            found.ifPresent(duplicate -> loop.execute(() -> onFound(duplicate.original()))));
  }

  /** The search repeats, because the member may be down at first. */
  public void onRound() {
    asked.clear();
    hasProbedDiscovered = false;
    String original = awaited;
    if (original == null || isRejected) {
      return;
    }
    if (peers.own().hasEntries()) {
      waitFor(null); // The leader had admitted this instance just before the isolation.
    } else {
      var _ =
          search
              .originalAt(original)
              .thenAcceptAsync(
                  found -> found.ifPresentOrElse(any -> onFound(original), this::onMissed), loop);
    }
  }

  /** A restored member starts a cluster of its own, so it replaces no member of the old one. */
  private boolean isEmpty() {
    return context.lifecycle().state().isTentative()
        && !peers.own().hasEntries()
        && base.getAsLong() == 0;
  }

  private void onFound(String original) {
    if (isRejected || !isEmpty()) {
      return;
    }
    if (awaited == null) {
      waitFor(original);
      warn(describeWait(original));
      var _ = notifyMember(original);
    }
    if (overlap.extend().compareTo(OVERLAP_MAX) > 0) {
      isRejected = true;
      clones.rejectAsDuplicate(
          "belongs to a duplicate: "
              + describe(original, members.selfAddress())
              + ". Both have run for more than "
              + OVERLAP_MAX.toMinutes()
              + " minutes, so a replacement needs a new data directory too. The rejected directory is",
          () -> notifyMember(original));
    }
  }

  private void onMissed() {
    if (!isRejected && overlap.sinceSighting().compareTo(ABSENCE_MIN) >= 0) {
      waitFor(null);
    }
  }

  private void waitFor(@Nullable String original) {
    awaited = original;
    members.isolation().setWaiting(original != null);
  }

  /** An announcement of its own name shows the member the conflict. */
  private CompletableFuture<Boolean> notifyMember(String original) {
    PeerCalls.Target member = new PeerCalls.Target(members.self(), original, true);
    return context.calls().call(member, PeerCall.ANNOUNCE, own, Prober.FIRST_CONTACT_TIMEOUT);
  }

  /**
   * An empty instance at {@code address} has announced itself with this member's name. Any thread.
   */
  public void onNamesake(String address) {
    loop.execute(() -> {
      String text = describe(members.selfAddress(), address);
      if (peers.own().hasEntries()) {
        if (!alarm().equals(Optional.of(text))) {
          warn(text);
        }
        notice = new Notice(text, context.ticker().nanos());
      }
    });
  }

  private void warn(String text) {
    log.warn(
        "duplicate member name: {} store={} member={}",
        MessageText.line(text, 1_000),
        members.cluster(),
        members.self());
  }

  private String describe(String original, String duplicate) {
    return "member "
        + members.self()
        + " is running at "
        + original
        + ", and an instance with the same name was started at "
        + duplicate
        + ". Give that instance its own name and a new data directory. To replace the member instead, stop the member";
  }

  private String describeWait(String original) {
    return describe(original, members.selfAddress())
        + ". The new instance waits up to "
        + OVERLAP_MAX.toMinutes()
        + " minutes for that";
  }

  /** The text of the alarm; empty if it is not raised. */
  public Optional<String> alarm() {
    String original = awaited;
    if (original != null) {
      return Optional.of(isRejected ? "" : describeWait(original)); // A failure has its own text.
    }
    return Optional.ofNullable(notice)
        .filter(last -> context.ticker().nanos() - last.nanos() < ALARM_TIME.toNanos())
        .map(Notice::text);
  }
}
