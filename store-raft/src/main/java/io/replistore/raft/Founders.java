package io.replistore.raft;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.util.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the initial members that bootstrap the cluster, even if their addresses are not
 * configured. They are always named and never counted: both sides of a network partition could
 * count to three.
 *
 * @param peers the initial members with their addresses; empty if not configured
 * @param contacts members of the cluster that this one joins; empty if not configured
 * @param names the initial members without addresses; empty if not configured
 * @param voters the target number of voters
 * @param isDiscovered whether other members can be found without an address
 * @param neverVotes whether this member never votes, and so never bootstraps a cluster
 */
record Founders(
    List<String> peers,
    List<String> contacts,
    List<String> names,
    OptionalInt voters,
    boolean isDiscovered,
    boolean neverVotes) {
  /** The naming scheme of the pods of a StatefulSet. */
  private static final Pattern NUMBERED = Pattern.compile("(.*?)(0|[1-9][0-9]{0,8})");

  /**
   * Whether a member bootstraps its cluster or joins it.
   *
   * @param founders the initial members, including itself; empty if it joins a cluster
   * @param contacts the known addresses of the cluster that it joins
   */
  record Origin(Map<MemberId, String> founders, Map<MemberId, String> contacts) {}

  /** Decides whether {@code self}, with the peer address {@code address}, bootstraps or joins. */
  Origin originOf(MemberId self, String address) {
    if (!contacts.isEmpty()) {
      if (!peers.isEmpty()) {
        throw new InvalidConfigException(
            "join", String.join(",", contacts), "cannot be given together with peers");
      }
      return new Origin(Map.of(), Addresses.parseContacts(contacts, self, address));
    }
    Optional<Map<MemberId, String>> named =
        peers.isEmpty() ? find(self, address) : Optional.empty();
    if (named.isPresent()) {
      return originAmong(named.get(), self);
    }
    boolean joins = isDiscovered && peers.isEmpty();
    return new Origin(joins ? Map.of() : Addresses.parsePeers(peers, self, address), Map.of());
  }

  private Origin originAmong(Map<MemberId, String> named, MemberId self) {
    if (named.containsKey(self) && !neverVotes) {
      return new Origin(named, Map.of());
    }
    Map<MemberId, String> others = new LinkedHashMap<>(named);
    others.remove(self);
    others.values().removeIf(String::isEmpty);
    return new Origin(Map.of(), others);
  }

  /**
   * The named or numbered initial members, with their addresses where those can be derived from
   * this member's; empty if they cannot be determined in this way.
   */
  private Optional<Map<MemberId, String>> find(MemberId self, String selfAddress) {
    List<String> all = names.isEmpty() ? numbered(self) : names;
    String host = HostPort.hostOf(selfAddress);
    boolean isNamed = host.startsWith(self.name() + ".");
    if (all.isEmpty() || (!isNamed && !isDiscovered)) {
      if (names.isEmpty()) {
        return Optional.empty();
      }
      throw new InvalidConfigException(
          "initialMembers",
          String.join(",", names),
          "need discover, or peers with their addresses");
    }
    Map<MemberId, String> founders = new LinkedHashMap<>();
    for (String name : all) {
      String address = isNamed ? name + selfAddress.substring(self.name().length()) : "";
      MemberId id = MemberId.of(name);
      if (founders.put(id, id.equals(self) ? selfAddress : address) != null) {
        throw new InvalidConfigException("initialMembers", name, "must be named once");
      }
    }
    return Optional.of(founders);
  }

  /** With three voters, {@code orders-0} to {@code orders-2} for all {@code orders-...}. */
  private List<String> numbered(MemberId self) {
    Matcher matcher = NUMBERED.matcher(self.name());
    List<String> all = new ArrayList<>();
    if (voters.isPresent() && matcher.matches()) {
      for (int number = 0; number < voters.getAsInt(); number++) {
        all.add(matcher.group(1) + number);
      }
    }
    return all;
  }
}
