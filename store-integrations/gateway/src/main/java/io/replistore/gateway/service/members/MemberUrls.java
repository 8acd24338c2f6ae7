package io.replistore.gateway.service.members;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NotPermittedException;
import io.replistore.gateway.service.members.MemberMetadata.Known;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client and peer URLs of members. Each gateway publishes its client URLs through its member.
 *
 * @param advertised this member's client URLs
 * @param others configured URLs of other members, which override the published ones
 * @param peerScheme the scheme of peer URLs: {@code http} or {@code https}
 */
public record MemberUrls(
    Supplier<List<String>> advertised, Map<MemberId, List<String>> others, String peerScheme) {
  private static final String ATTRIBUTE = "client-urls";

  /** Copies {@code others} if it is mutable. */
  public MemberUrls {
    others = Map.copyOf(others);
  }

  /** Publishes this gateway's client URLs to the other members. */
  public void publish(Cluster cluster) {
    try {
      cluster.setAttribute(ATTRIBUTE, String.join(",", advertised.get()));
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
    return urls.isEmpty() ? split(cluster.attributes(member).get(ATTRIBUTE)) : urls;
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
