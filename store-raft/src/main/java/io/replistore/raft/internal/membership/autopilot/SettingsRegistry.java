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
  private final Map<MemberId, Reported> reported = new LinkedHashMap<>();

  /**
   * An instance's announcement.
   *
   * @param settings its latest settings
   * @param nanos when it announced them
   * @param way whether this leader can reach it at its address
   * @param isMember whether it has been a member since. If it no longer is, the announcement is
   *     stale, because the instance may be closed.
   */
  private record Reported(MemberSettings settings, long nanos, Way way, boolean isMember) {}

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

  void put(MemberSettings settings, MemberTable table) {
    synchronized (reported) {
      Reported before = reported.get(settings.member());
      if (before == null && reported.size() >= NEWCOMERS_MAX + MemberTable.LEARNERS_MAX) {
        return; // it will retry
      }
      Way way =
          before != null && before.settings().address().equals(settings.address())
              ? before.way()
              : Way.UNKNOWN;
      boolean isMember = table.get(settings.member()).isPresent();
      reported.put(settings.member(), new Reported(settings, ticker.nanos(), way, isMember));
    }
  }

  /** Records which instances have become members. Must be called periodically. */
  void check(MemberTable table) {
    synchronized (reported) {
      reported.replaceAll(
          (id, one) ->
              table.get(id).isPresent()
                  ? new Reported(one.settings(), one.nanos(), one.way(), true)
                  : one);
    }
  }

  /**
   * Records whether a joining instance was reached at the address in {@code settings}.
   *
   * @return whether this differs from the previous result
   */
  boolean onTried(MemberSettings settings, boolean isReached) {
    synchronized (reported) {
      Reported before = reported.get(settings.member());
      if (before == null || !before.settings().address().equals(settings.address())) {
        return false;
      }
      if (!isReached) {
        reported.remove(settings.member()); // it is tried again after all others
      }
      Way way = isReached ? Way.OPEN : Way.CLOSED;
      reported.put(
          settings.member(),
          new Reported(before.settings(), before.nanos(), way, before.isMember()));
      return before.way() != way;
    }
  }

  Optional<MemberSettings> of(MemberId id) {
    synchronized (reported) {
      return Optional.ofNullable(reported.get(id)).map(Reported::settings);
    }
  }

  boolean isReached(MemberId id) {
    synchronized (reported) {
      Reported known = reported.get(id);
      return known != null && known.way() == Way.OPEN;
    }
  }

  /** Drops the announcement of {@code id}. If it is running, it will announce again. */
  void remove(MemberId id) {
    synchronized (reported) {
      reported.remove(id);
    }
  }

  void clear() {
    synchronized (reported) {
      reported.clear();
    }
  }

  /** The instances that want to join, in arrival order. */
  List<MemberSettings> newcomers(MemberTable table) {
    List<MemberSettings> newcomers = new ArrayList<>();
    synchronized (reported) {
      reported
          .values()
          .removeIf(
              one ->
                  table.get(one.settings().member()).isEmpty()
                      && ticker.nanos() - one.nanos() > memory.toNanos());
      for (Reported one : reported.values()) {
        MemberSettings settings = one.settings();
        if (!one.isMember()
            && table.get(settings.member()).isEmpty()
            && !table.removed().contains(settings.member())
            && !settings.leaves()) {
          newcomers.add(settings);
        }
      }
    }
    return newcomers;
  }
}
