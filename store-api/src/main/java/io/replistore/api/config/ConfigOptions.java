package io.replistore.api.config;

import io.replistore.api.error.InvalidArgumentException;

/**
 * The options of a {@link ConfigView}. Give all views of a configuration the same options, because
 * any of them may record a change.
 *
 * @param historyVersions how many versions the history keeps, each with the values that it replaced
 */
public record ConfigOptions(int historyVersions) {
  private static final int HISTORY_VERSIONS_MAX = 100;

  /** A history of 20 versions. */
  public static final ConfigOptions DEFAULT = new ConfigOptions(20);

  /**
   * Checks the components.
   *
   * @throws InvalidArgumentException if {@code historyVersions} is not from 0 to 100
   */
  public ConfigOptions {
    if (historyVersions < 0 || historyVersions > HISTORY_VERSIONS_MAX) {
      throw new InvalidArgumentException(
          "historyVersions",
          Integer.toString(historyVersions),
          "must be from 0 to " + HISTORY_VERSIONS_MAX);
    }
  }

  /**
   * Keeps that many versions. With 0, the view records no change, and stores the last valid values
   * only while it rejects newer ones. Versions that were recorded before stay until they are
   * {@linkplain io.replistore.api.admin.Admin#eraseHistory erased}.
   */
  public ConfigOptions historyVersions(int count) {
    return new ConfigOptions(count);
  }
}
