package io.replistore.raft.internal.io.transport;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a member rejects a {@link Hello}. Only the text is sent, so the texts are part of the
 * protocol; this class alone builds and decodes them.
 *
 * @param text what is sent
 * @param cluster the member's cluster name, if the caller queried it and the member has one
 */
public record HandshakeRejection(Kind kind, String text, Optional<String> cluster) {
  private static final String OTHER_MEMBER = "another member: ";
  private static final String OTHER_CLUSTER = "another cluster: ";
  private static final String NAME_QUERY = "this is cluster: ";

  /** Releases that do not know the name query reject it as coming from another cluster. */
  private static final Pattern NAME =
      Pattern.compile("(?:" + NAME_QUERY + "|" + OTHER_CLUSTER + ", not )([A-Za-z0-9._-]+)");

  /** The cause of a rejection. */
  public enum Kind {
    /** One of the two sides is querying the cluster name. */
    NAME_QUERY,
    OTHER_CLUSTER,
    OTHER_MEMBER,
    /** Any other cause, such as too many connections. */
    OTHER
  }

  static HandshakeRejection nameQuery(String cluster) {
    return decode(NAME_QUERY + cluster);
  }

  static HandshakeRejection otherCluster(Hello hello, String cluster) {
    return decode(
        OTHER_CLUSTER + hello.cluster() + ", not " + cluster + ", from member " + hello.from());
  }

  public static HandshakeRejection otherMember(String found, String expected) {
    return decode(OTHER_MEMBER + found + " is here, not " + expected);
  }

  /** Decodes the text of any release. */
  public static HandshakeRejection decode(String text) {
    Matcher name = NAME.matcher(text);
    return new HandshakeRejection(
        kindOf(text), text, name.lookingAt() ? Optional.of(name.group(1)) : Optional.empty());
  }

  private static Kind kindOf(String text) {
    if (text.startsWith(OTHER_MEMBER)) {
      return Kind.OTHER_MEMBER;
    } else if (text.startsWith(OTHER_CLUSTER)) {
      return Kind.OTHER_CLUSTER;
    }
    return text.startsWith(NAME_QUERY) ? Kind.NAME_QUERY : Kind.OTHER;
  }

  /** Whether it is expected while members are being discovered or have moved. */
  public boolean isRoutine() {
    return kind == Kind.OTHER_MEMBER || kind == Kind.NAME_QUERY;
  }

  /** What it reveals to the caller about the other member. */
  public ConnectFailure failure() {
    return switch (kind) {
      case OTHER_MEMBER -> ConnectFailure.OTHER_MEMBER;
      case OTHER_CLUSTER -> ConnectFailure.REJECTED;
      case NAME_QUERY, OTHER -> ConnectFailure.INCONCLUSIVE;
    };
  }
}
