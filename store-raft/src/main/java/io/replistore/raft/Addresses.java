package io.replistore.raft;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.tls.Plaintext;
import io.replistore.core.internal.common.util.LocalAddresses;
import io.replistore.raft.internal.common.wire.AddressForm;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Parses and validates the addresses in a configuration. */
final class Addresses {
  private Addresses() {}

  /** Keeps empty items, so that a variable that was not filled in is rejected. */
  static List<String> split(String... lists) {
    return Stream.of(lists)
        .flatMap(list -> Stream.of(list.split(",", -1)))
        .map(String::strip)
        .toList();
  }

  static String ofPeer(MemberId self, List<String> peers) {
    String address = parse("peers", peers).get(self);
    if (address == null) {
      throw new InvalidConfigException(
          "peers", String.join(",", peers), "must contain this member as " + self + "=host:port");
    }
    return address;
  }

  /**
   * Throws if {@code address} does not have the form {@code host:port}. Does not resolve the host.
   */
  static void check(String option, String address) {
    AddressForm.problem(address)
        .ifPresent(requirement -> {
          throw new InvalidConfigException(option, address, requirement);
        });
  }

  /** Formats a resolved address as {@code ip:port}. */
  static String text(InetSocketAddress address) {
    return LocalAddresses.host(address.getAddress()) + ":" + address.getPort();
  }

  /**
   * Parses the list of initial members, which must contain {@code self}. An empty list means {@code
   * self} alone.
   */
  static Map<MemberId, String> parsePeers(List<String> peers, MemberId self, String selfAddress) {
    if (peers.isEmpty()) {
      return Map.of(self, selfAddress);
    }
    Map<MemberId, String> members = parse("peers", peers);
    if (!selfAddress.equals(members.get(self))) {
      throw new InvalidConfigException(
          "peers", String.join(",", peers), "must contain self as " + self + "=" + selfAddress);
    }
    return members;
  }

  private static Map<MemberId, String> parse(String option, List<String> peers) {
    Map<MemberId, String> members = new LinkedHashMap<>();
    Set<String> addresses = new HashSet<>();
    for (String peer : peers) {
      int equals = peer.indexOf('=');
      if (equals < 0) {
        throw new InvalidConfigException(option, peer, "must have the form name=host:port");
      }
      String address = peer.substring(equals + 1);
      check(option, address);
      boolean isNew = members.put(MemberId.of(peer.substring(0, equals)), address) == null;
      if (!isNew || !addresses.add(address)) {
        throw new InvalidConfigException(option, peer, "must name each member and address once");
      }
    }
    return members;
  }

  /**
   * Parses the list of members of the cluster to join. There must be at least one, and none may be
   * {@code self}.
   */
  static Map<MemberId, String> parseContacts(
      List<String> contacts, MemberId self, String selfAddress) {
    Map<MemberId, String> members = parse("join", contacts);
    if (members.isEmpty() || members.containsKey(self) || members.containsValue(selfAddress)) {
      throw new InvalidConfigException(
          "join", String.join(",", contacts), "must list other members, and not self");
    }
    return members;
  }

  /** Throws if other machines could reach {@code host}. */
  static void requireLoopback(String option, String host) {
    try {
      if (InetAddress.getByName(host).isLoopbackAddress()) {
        return;
      }
    } catch (UnknownHostException e) {
      throw new InvalidConfigException(option, host, "cannot be resolved");
    }
    throw new InvalidConfigException(
        option,
        host,
        "is not a loopback address, so any host that reaches it could read and write the store; "
            + Plaintext.REMEDY);
  }
}
