package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks where members can be reached. Any member can restart at a new address, even all at once,
 * when there is no leader to record it. So an address is only a hint, a member may have several,
 * and an address is confirmed when the member responds there with its name.
 */
public final class MemberAddresses {
  /** A host name that never resolves; see RFC 2606. */
  private static final String NOWHERE = ".invalid.:1";

  private final Function<MemberId, String> table;
  private final Function<MemberId, Optional<List<String>>> written;
  private final Map<MemberId, Whereabouts> known = new ConcurrentHashMap<>();
  private volatile List<String> discovered = List.of();
  private volatile boolean hasDiscovered;
  private volatile Predicate<String> avoided = address -> false;

  /**
   * An address that was learned.
   *
   * @param table the table's address at that time, empty if there was no table yet; {@code address}
   *     once the table has recorded it
   */
  private record Hint(String address, String table) {
    /**
     * Whether the table has never had this address. Once it has, a different one is newer, because
     * the application may have set the member's future address.
     */
    boolean isUnrecorded(String tableNow) {
      return !address.equals(table) && !address.equals(tableNow);
    }

    /**
     * Whether this is worth passing on. It is not verified again, so it expires when the table
     * changes, unless the table has merely dropped the old address.
     */
    boolean isRumour(String tableNow) {
      boolean isNewer =
          table.isEmpty()
              || table.equals(tableNow)
              || (isNowhere(tableNow) && !address.equals(table));
      return isNewer && !address.equals(tableNow);
    }
  }

  /**
   * What was learned about a member since this member was opened.
   *
   * @param reported its reported address
   * @param reached the address where it was last reached
   * @param missed the number of failed attempts since
   */
  private record Whereabouts(@Nullable Hint reported, @Nullable Hint reached, int missed) {
    static final Whereabouts UNKNOWN = new Whereabouts(null, null, 0);

    boolean has(String address) {
      return (reported != null && reported.address.equals(address))
          || (reached != null && reached.address.equals(address));
    }
  }

  /**
   * Starts without hints.
   *
   * @param table the address of a member in the replicated table; empty if it is not there
   * @param written the addresses of a member in that table and in the configuration, the best one
   *     first; empty if it is not a member
   */
  MemberAddresses(
      Function<MemberId, String> table, Function<MemberId, Optional<List<String>>> written) {
    this.table = table;
    this.written = written;
  }

  /**
   * The placeholder address for a member whose address now belongs to another member, until it is
   * found again. No two members may have the same address.
   */
  public static String nowhere(MemberId id) {
    return id + NOWHERE;
  }

  /** Whether {@code address} is a placeholder, which need not be tried. */
  public static boolean isNowhere(String address) {
    return address.endsWith(NOWHERE);
  }

  /** The next address to try for a member; empty if it is not a member or has no known address. */
  public Optional<String> next(MemberId id) {
    Optional<List<String>> addresses = written.apply(id);
    if (addresses.isEmpty()) {
      return Optional.empty();
    }
    Whereabouts about = about(id);
    LinkedHashSet<String> all = new LinkedHashSet<>();
    if (about.reported != null) {
      all.add(about.reported.address);
    }
    if (about.reached != null) {
      all.add(about.reached.address);
    }
    all.addAll(addresses.get());
    all.addAll(discovered);
    all.removeIf(avoided);
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(new ArrayList<>(all).get(about.missed % all.size()));
  }

  /** A member's addresses in the table and in the configuration, except for avoided ones. */
  public List<String> written(MemberId id) {
    return written.apply(id).orElse(List.of()).stream()
        .distinct()
        .filter(avoided.negate())
        .toList();
  }

  /** Keeps this member from contacting the {@code addresses}, however it learns of them. */
  public void avoid(Predicate<String> addresses) {
    avoided = addresses;
  }

  /** Whether only the probes of the clone check may be sent to {@code address}. */
  public boolean isAvoided(String address) {
    return avoided.test(address);
  }

  private Whereabouts about(MemberId id) {
    return known.getOrDefault(id, Whereabouts.UNKNOWN);
  }

  /** Records an unconfirmed report that a member is now at {@code address}. */
  public void onAnnounced(MemberId id, String address) {
    known.compute(
        id,
        (key, old) -> {
          Whereabouts before = old == null ? Whereabouts.UNKNOWN : old;
          return before.has(address)
              ? before
              : new Whereabouts(new Hint(address, table.apply(id)), before.reached, 0);
        });
  }

  /** The reported addresses that are not confirmed yet, also of members not known otherwise. */
  public List<String> reported() {
    return known.values().stream()
        .flatMap(about -> Stream.ofNullable(about.reported))
        .map(Hint::address)
        .toList();
  }

  /** Records discovered {@code addresses}, which may belong to any member. */
  public void onDiscovered(List<String> addresses) {
    discovered = List.copyOf(addresses);
    hasDiscovered = true;
  }

  /** Whether discovery has returned a result, even an empty one. */
  public boolean hasDiscovered() {
    return hasDiscovered;
  }

  /** The discovered addresses, which may belong to any member. */
  public List<String> discovered() {
    return discovered;
  }

  /** Records that a member responded at {@code address}. */
  public void onReached(MemberId id, String address) {
    known.put(id, new Whereabouts(null, new Hint(address, table.apply(id)), 0));
  }

  /** Notes which of the reached addresses the changed table has recorded. */
  void onTable() {
    known.replaceAll((id, about) -> {
      String now = table.apply(id);
      return about.reached != null && about.reached.address.equals(now)
          ? new Whereabouts(about.reported, new Hint(now, now), about.missed)
          : about;
    });
  }

  /** The address where a member was last reached, if any. */
  Optional<String> reached(MemberId id) {
    return Optional.ofNullable(about(id).reached).map(Hint::address);
  }

  /** Records that a member was not at the address that was tried last. */
  public void onMissed(MemberId id) {
    known.merge(
        id,
        new Whereabouts(null, null, 1),
        (old, first) -> new Whereabouts(old.reported, old.reached, old.missed + 1));
  }

  /**
   * Records that the instance which was reached at {@code address} may only be a namesake. The next
   * attempt goes to a reported address, or else to the table's.
   *
   * @param isListed whether the configuration or discovery has that address too. The name is then
   *     stale or the cluster is split, and no other address is better
   */
  public void onTakenOver(MemberId id, String address, boolean isListed) {
    boolean isOutdated = !isListed && address.equals(table.apply(id));
    known.computeIfPresent(
        id,
        (key, old) ->
            new Whereabouts(old.reported, null, isOutdated && old.reported == null ? 1 : 0));
  }

  /**
   * The {@code members} that respond at a different address than in the table, and the unreachable
   * ones whose address another member has taken.
   */
  public SortedMap<MemberId, String> moved(Collection<MemberId> members) {
    SortedMap<MemberId, String> moved =
        news(members, about -> about.missed == 0 ? about.reached : null, Hint::isUnrecorded);
    Set<String> taken = Set.copyOf(moved.values());
    for (MemberId id : members) {
      if (about(id).missed > 0 && taken.contains(table.apply(id))) {
        moved.put(id, nowhere(id));
      }
    }
    return moved;
  }

  /** The {@code members} that may be at a different address than in the table. */
  public SortedMap<MemberId, String> rumours(Collection<MemberId> members) {
    return news(
        members, about -> about.reported != null ? about.reported : about.reached, Hint::isRumour);
  }

  private SortedMap<MemberId, String> news(
      Collection<MemberId> members,
      Function<Whereabouts, @Nullable Hint> which,
      BiPredicate<Hint, String> isNews) {
    SortedMap<MemberId, String> news = new TreeMap<>();
    for (MemberId id : members) {
      Hint hint = which.apply(about(id));
      if (hint != null && isNews.test(hint, table.apply(id))) {
        news.put(id, hint.address);
      }
    }
    return news;
  }
}
