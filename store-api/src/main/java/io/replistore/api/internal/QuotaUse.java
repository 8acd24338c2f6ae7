package io.replistore.api.internal;

/**
 * How much of its quota the whole store uses. Only for Replistore's own modules.
 *
 * @param usedBytes the data, without the history that the store frees by itself near its quota
 * @param quotaBytes the quota; 0 if there is none
 * @param turnoverBytes all bytes that were ever written, plus all that were replaced or deleted.
 *     The current data in a range of keys changes by at most as much as this number
 */
public record QuotaUse(long usedBytes, long quotaBytes, long turnoverBytes) {
  /** For a store that does not report its quota. */
  public static final QuotaUse UNKNOWN = new QuotaUse(0, 0, 0);

  /** Parses the result of {@link #encode}, and ignores fields that a later release appends. */
  public static QuotaUse decode(String text) {
    String[] fields = text.split(" ", -1);
    try {
      return fields.length < 3
          ? UNKNOWN
          : new QuotaUse(
              Long.parseLong(fields[0]), Long.parseLong(fields[1]), Long.parseLong(fields[2]));
    } catch (NumberFormatException e) {
      return UNKNOWN;
    }
  }

  /** The reply to {@link ExtensionNames#QUOTA}. */
  public String encode() {
    return usedBytes + " " + quotaBytes + " " + turnoverBytes;
  }
}
