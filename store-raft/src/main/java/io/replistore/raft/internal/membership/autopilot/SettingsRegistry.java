package io.replistore.raft.internal.membership.autopilot;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberTable;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.wire.MemberSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings that members and joining instances have announced to this leader. */
final class SettingsRegistry {
  /** The maximum number of non-members that are tracked. */
  private static final int NEWCOMERS_MAX = 256;

  private final Ticker ticker;
  private final Duration memory;

  /** In arrival order. Guarded by itself. */
  private final Map<MemberId, Told> told = new LinkedHashMap<>();

  /**
   * An instance's announcement.
   *
   * @param wishes its latest settings
   * @param nanos when it announced them
   * @param way whether this leader can reach it at its address
   * @param isMember whether it has been a member since. If it no longer is, the announcement is
   *     stale, because the instance may be closed.
   */
  private record Told(MemberSettings wishes, long nanos, Way way, boolean isMember) {}

  private enum Way {
    UNKNOWN,
    OPEN,
    CLOSED
  }

  /**
   * Creates an empty registry.
   *
   * @param memory how long a non-member is remembered after its last announcement
   */
  SettingsRegistry(Ticker ticker, Duration memory) {
    this.ticker = ticker;
    this.memory = memory;
  }

  void put(MemberSettings wishes, MemberTable table) {
    synchronized (told) {
      Told before = told.get(wishes.member());
      if (before == null && told.size() >= NEWCOMERS_MAX + MemberTable.LEARNERS_MAX) {
        return; // it will retry
      }
      Way way =
          before != null && before.wishes().address().equals(wishes.address())
              ? before.way()
              : Way.UNKNOWN;
      boolean isMember = table.get(wishes.member()).isPresent();
      told.put(wishes.member(), new Told(wishes, ticker.nanos(), way, isMember));
    }
  }

  /** Records which instances have become members. Must be called periodically. */
  void look(MemberTable table) {
    synchronized (told) {
      told.replaceAll(
          (id, one) ->
              table.get(id).isPresent()
                  ? new Told(one.wishes(), one.nanos(), one.way(), true)
                  : one);
    }
  }

  /**
   * Records whether a joining instance was reached at the address in {@code wishes}.
   *
   * @return whether this differs from the previous result
   */
  boolean onTried(MemberSettings wishes, boolean isReached) {
    synchronized (told) {
      Told before = told.get(wishes.member());
      if (before == null || !before.wishes().address().equals(wishes.address())) {
        return false;
      }
      if (!isReached) {
        told.remove(wishes.member()); // it is tried again after all others
      }
      Way way = isReached ? Way.OPEN : Way.CLOSED;
      told.put(wishes.member(), new Told(before.wishes(), before.nanos(), way, before.isMember()));
      return before.way() != way;
    }
  }

  Optional<MemberSettings> of(MemberId id) {
    synchronized (told) {
      return Optional.ofNullable(told.get(id)).map(Told::wishes);
    }
  }

  boolean isReached(MemberId id) {
    synchronized (told) {
      Told known = told.get(id);
      return known != null && known.way() == Way.OPEN;
    }
  }

  /** Drops the announcement of {@code id}. If it is running, it will announce again. */
  void remove(MemberId id) {
    synchronized (told) {
      told.remove(id);
    }
  }

  void clear() {
    synchronized (told) {
      told.clear();
    }
  }

  /** The instances that want to join, in arrival order. */
  List<MemberSettings> newcomers(MemberTable table) {
    List<MemberSettings> newcomers = new ArrayList<>();
    synchronized (told) {
      told.values()
          .removeIf(
              one ->
                  table.get(one.wishes().member()).isEmpty()
                      && ticker.nanos() - one.nanos() > memory.toNanos());
      for (Told one : told.values()) {
        MemberSettings wishes = one.wishes();
        if (!one.isMember()
            && table.get(wishes.member()).isEmpty()
            && !table.removed().contains(wishes.member())
            && !wishes.leaves()) {
          newcomers.add(wishes);
        }
      }
    }
    return newcomers;
  }
}
