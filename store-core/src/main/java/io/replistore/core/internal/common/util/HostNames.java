package io.replistore.core.internal.common.util;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Resolves host names to their current addresses.
 *
 * <p>The JVM caches an address for 30 s and a failure for 10 s, which outlasts a session, and only
 * JVM-wide settings change that. Its cache is case-sensitive and DNS is not (RFC 4343), so this
 * class changes the case of a name every second. Unlike a DNS client of its own, that keeps the
 * hosts file, search domains and the application's resolver in effect.
 */
public final class HostNames {
  /** Uses the JVM's resolver. */
  public static final HostNames SYSTEM =
      new HostNames(
          InetAddress::getAllByName, () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()));

  /** Limits a name to 63 more entries in the JVM's cache. */
  private static final int LETTERS_MAX = 6;

  private static final int CACHE_SECONDS = 30;
  private static final int RECHECK_SECONDS = 300;
  private static final int CHECKS_MAX = 1_024;

  interface Lookup {
    InetAddress[] addressesOf(String host) throws UnknownHostException;
  }

  private record Check(boolean ignoresCase, long second) {}

  private final Lookup lookup;
  private final LongSupplier seconds;
  private final Map<String, Check> checks = new ConcurrentHashMap<>();

  HostNames(Lookup lookup, LongSupplier seconds) {
    this.lookup = lookup;
    this.seconds = seconds;
  }

  /** Blocks for the lookup. {@code host} may also be a literal address. */
  public List<InetAddress> resolve(String host) throws UnknownHostException {
    long now = seconds.getAsLong();
    String spelling = spelling(host, now);
    if (spelling.equals(host)) {
      return lookUp(host, host);
    }
    Check check = checks.get(host);
    if (check == null || (!check.ignoresCase() && now - check.second() > RECHECK_SECONDS)) {
      return compare(host, spelling, now);
    }
    return lookUp(host, check.ignoresCase() ? spelling : host);
  }

  /** Some resolvers are case-sensitive, and another spelling must not bypass their entries. */
  private List<InetAddress> compare(String host, String spelling, long now)
      throws UnknownHostException {
    List<InetAddress> exact = lookUpOrNone(host, host);
    List<InetAddress> fresh =
        exact.isEmpty() ? lookUp(host, spelling) : lookUpOrNone(host, spelling);
    boolean ignoresCase = exact.isEmpty() || !Collections.disjoint(exact, fresh);
    if (checks.size() >= CHECKS_MAX) {
      checks.clear();
    }
    checks.put(host, new Check(ignoresCase, now));
    return ignoresCase ? fresh : exact;
  }

  private List<InetAddress> lookUpOrNone(String host, String spelling) {
    try {
      return lookUp(host, spelling);
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /** Results and errors have the configured name, because they appear in logs. */
  private List<InetAddress> lookUp(String host, String spelling) throws UnknownHostException {
    if (spelling.equals(host)) {
      return List.of(lookup.addressesOf(host));
    }
    try {
      List<InetAddress> found = new ArrayList<>();
      for (InetAddress ip : lookup.addressesOf(spelling)) {
        boolean hasScope = ip instanceof Inet6Address v6 && v6.getScopeId() != 0;
        found.add(hasScope ? ip : InetAddress.getByAddress(host, ip.getAddress()));
      }
      return List.copyOf(found);
    } catch (UnknownHostException e) {
      throw new UnknownHostException(String.valueOf(e.getMessage()).replace(spelling, host));
    }
  }

  private static String spelling(String host, long second) {
    char[] text = host.toCharArray();
    int[] letters =
        IntStream.range(0, text.length)
            .filter(at -> text[at] < 128 && Character.isLetter(text[at]))
            .limit(LETTERS_MAX)
            .toArray();
    if (letters.length == 0 || host.contains(":") || host.equals("localhost")) {
      return host;
    }
    int spellings = (1 << letters.length) - 1;
    // A short name uses each of its few spellings for longer, so that it expires before its reuse.
    int flips = 1 + Math.floorMod(second / (CACHE_SECONDS / spellings + 1), spellings);
    for (int bit = 0; bit < letters.length; bit++) {
      if ((flips & (1 << bit)) != 0) {
        text[letters[bit]] = (char) (text[letters[bit]] ^ ('a' - 'A'));
      }
    }
    return new String(text);
  }
}
