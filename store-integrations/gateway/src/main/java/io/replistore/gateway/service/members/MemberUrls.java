package io.replistore.gateway.service.members;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.gateway.service.members.MemberMetadata.Known;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The URLs and names under which members are listed. Each gateway publishes its own through its
 * member.
 *
 * @param advertised this member's client URLs
 * @param others configured URLs of other members, which override the published ones
 * @param fullNames configured names that are too long for a member ID
 * @param peerScheme the scheme of peer URLs: {@code http} or {@code https}
 */
public record MemberUrls(
    Supplier<List<String>> advertised,
    Map<MemberId, List<String>> others,
    Map<MemberId, String> fullNames,
    String peerScheme) {
  private static final String ATTRIBUTE = "client-urls";
  private static final String FULL_NAME = "full-name";

  /** The length of an ID that may stand for a longer name. */
  private static final int SHORTENED_LENGTH = 64;

  /** Copies the maps if they are mutable. */
  public MemberUrls {
    others = Map.copyOf(others);
    fullNames = Map.copyOf(fullNames);
  }

  /** Publishes this gateway's client URLs and full name to the other members. */
  public void publish(Cluster cluster) {
    try {
      ClusterExtensions.of(cluster).setAttribute(ATTRIBUTE, String.join(",", advertised.get()));
      String name = fullNames.get(cluster.self());
      if (name != null) {
        ClusterExtensions.of(cluster).setAttribute(FULL_NAME, name);
      }
    } catch (NotPermittedException e) {
      // The gateway serves a view, and may not set member attributes.
    }
  }

  /**
   * The client URLs of {@code member}. It is queried only while none are {@code known}: it may be
   * down.
   */
  public List<String> ofClients(MemberId member, Cluster cluster, Known known) {
    if (member.equals(cluster.self())) {
      return advertised.get();
    }
    List<String> configured = others.get(member);
    List<String> urls = configured == null ? known.clientUrls(member) : configured;
    return urls.isEmpty()
        ? split(ClusterExtensions.of(cluster).attributes(member).get(ATTRIBUTE))
        : urls;
  }

  /** The name of {@code member}. It is queried only if its ID may be shortened: it may be down. */
  public String nameOf(MemberId member, Cluster cluster) {
    String configured = fullNames.get(member);
    if (configured != null) {
      return configured;
    }
    return member.name().length() == SHORTENED_LENGTH
        ? ClusterExtensions.of(cluster).attributes(member).getOrDefault(FULL_NAME, member.name())
        : member.name();
  }

  /** The URLs in a text that {@link #publish} or a note has; none if there is no text. */
  static List<String> split(@Nullable String urls) {
    return urls == null ? List.of() : List.of(urls.split(",", -1));
  }

  public List<String> ofPeers(Member member) {
    return member.address().isEmpty() ? List.of() : List.of(ofPeer(member.address()));
  }

  public String ofPeer(String address) {
    return peerScheme + "://" + address;
  }
}
