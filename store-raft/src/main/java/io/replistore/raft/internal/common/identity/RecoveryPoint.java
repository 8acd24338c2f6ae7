package io.replistore.raft.internal.common.identity;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code forceNewCluster}: one member of one cluster at one point of its log. A
 * recovery changes the cluster ID, and a regained quorum advances the log, so a value that is left
 * in the configuration never applies again.
 *
 * @param member the name of the surviving member
 * @param clusterId the ID of its cluster, as {@link ClusterId#text} formats it
 * @param index its last log index
 */
public record RecoveryPoint(String member, String clusterId, long index) {
  private static final Pattern TEXT =
      Pattern.compile("([A-Za-z0-9._-]{1,64}):([0-9a-f]{16}|none):([0-9]{1,18})");

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws InvalidConfigException if {@code text} has another form
   */
  public static RecoveryPoint parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new InvalidConfigException(
          "forceNewCluster",
          text,
          "must be member:clusterId:lastIndex, as the surviving member reports it when a majority has lost its data");
    }
    return new RecoveryPoint(parts.group(1), parts.group(2), Long.parseLong(parts.group(3)));
  }

  @Override
  public String toString() {
    return member + ":" + clusterId + ":" + index;
  }
}
