package io.replistore.server;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses whole numbers in the notations of Go and YAML, such as {@code 1_000}, {@code 0x3e8} and
 * {@code 1e+03}. Helm writes large numbers in the last one.
 */
final class Numbers {
  /** Enough for 64 binary digits with underscores. Parsing takes quadratic time. */
  private static final int LENGTH_MAX = 200;

  private static final Pattern PREFIXED = Pattern.compile("([-+]?)0([box])([0-9a-f]+)");
  private static final Map<String, Integer> RADIX = Map.of("b", 2, "o", 8, "x", 16);
  private static final Pattern OCTAL_IN_ETCD = Pattern.compile("[-+]?0[0_]*+[1-7]_*+[0-7][0-7_]*+");

  private Numbers() {}

  /** Empty unless {@code text} is a whole number that fits into 64 bits. */
  static Optional<Long> parse(String text) {
    if (text.length() > LENGTH_MAX || text.startsWith("_")) {
      return Optional.empty();
    }
    String plain = text.replace("_", "").toLowerCase(Locale.ROOT);
    Matcher prefixed = PREFIXED.matcher(plain);
    try {
      return Optional.of(
          prefixed.matches()
              ? Long.parseLong(
                  prefixed.group(1) + prefixed.group(3), RADIX.getOrDefault(prefixed.group(2), 0))
              : new BigDecimal(plain).longValueExact());
    } catch (NumberFormatException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** Whether etcd reads another value. A leading zero has always been decimal here. */
  static boolean isOctalInEtcd(String text) {
    return OCTAL_IN_ETCD.matcher(text).matches();
  }
}
