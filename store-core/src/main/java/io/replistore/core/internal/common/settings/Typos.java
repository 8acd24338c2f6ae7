package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.internal.Names;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.util.Collection;
import java.util.Comparator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Judges an unknown property. Its value is never shown, because it may be a secret. */
public final class Typos {
  public static final String HIDDEN = MessageText.MASK;

  private static final Log log = Slf4jLog.of(Typos.class);

  /** Longer than any property; limits the time that comparing a name takes. */
  private static final int NAME_CHARS_MAX = 100;

  /** The largest edit distance at which a property is suggested. */
  private static final int SUGGESTION_DISTANCE = 3;

  /** Except the variables that Kubernetes injects for a service such as replistore-tls. */
  private static final Pattern OF_TLS =
      Pattern.compile(
          "(?i)replistore([._](client|gateway))?[._]tls[._](?!service[._]|port([._]|$))");

  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          "[A-Z0-9_]+_(SERVICE_(HOST|PORT)|PORT_\\d+_(TCP|UDP|SCTP)|PORT=(tcp|udp|sctp)://).*");

  private Typos() {}

  /** Whether Kubernetes defines this variable for a service, such as replistore-peers. */
  public static boolean isServiceLink(String variable, @Nullable Object value) {
    return SERVICE_LINK.matcher(variable + "=" + value).matches();
  }

  public static String closest(String name, Collection<String> known) {
    String start = name.substring(0, Math.min(name.length(), NAME_CHARS_MAX));
    return known.stream()
        .min(Comparator.comparingInt(one -> Names.distance(one, start)))
        .orElseThrow();
  }

  /**
   * Rejects an unknown name, or logs it if it may be another program's.
   *
   * @param isShared whether other programs read its source too, such as the environment
   * @param mayBeTypo whether the name is rejected even there, if it is one letter from {@code
   *     closest}
   */
  public static void judge(
      String name, String closest, String reason, boolean isShared, boolean mayBeTypo) {
    if (!isShared || (mayBeTypo && Names.distance(closest, name) <= 1)) {
      throw new InvalidConfigException(name, HIDDEN, reason);
    }
    log.warn("ignoring {}, which {}", name, reason);
  }

  /**
   * Whether {@code name} is in a TLS section, where no unknown name may be ignored: a connection
   * could trust the wrong CA, or be plaintext.
   */
  public static boolean isOfTls(String name) {
    return OF_TLS.matcher(name).lookingAt();
  }

  public static String reason(String name, String closest) {
    boolean isClose = Names.distance(closest, name) <= SUGGESTION_DISTANCE;
    return "is not a known property (%s)"
        .formatted(isClose ? "did you mean " + closest + "?" : "correct or remove it");
  }

  /** {@code text} without the credentials of any URL in it. */
  public static String withoutCredentials(String text) {
    return text.replaceFirst("(?s)^(\\w+://)?.*@", "$1" + HIDDEN + "@");
  }
}
