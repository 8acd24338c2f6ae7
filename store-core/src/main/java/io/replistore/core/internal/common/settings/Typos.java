package io.replistore.core.internal.common.settings;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.internal.Names;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  /**
   * Rejects an unknown name, or logs it if it may be another program's. Even then it is rejected if
   * it is one letter from a property that is unset, or in a TLS section: a connection could trust
   * the wrong CA, or be plaintext.
   *
   * @param isShared whether other programs read its source too, such as the environment
   * @param set the properties that are set
   * @param whyUnread the reason, if the name is no typo but belongs to another reader or mode
   */
  public static void judge(
      String name,
      String text,
      boolean isShared,
      List<Option<?>> known,
      Set<String> set,
      Optional<String> whyUnread) {
    String start = name.substring(0, Math.min(name.length(), NAME_CHARS_MAX));
    String closest =
        known.stream()
            .map(Option::property)
            .min(Comparator.comparingInt(one -> Names.distance(one, start)))
            .orElseThrow();
    int distance = Names.distance(closest, start);
    String remedy =
        distance <= SUGGESTION_DISTANCE ? "did you mean " + closest + "?" : "correct or remove it";
    String reason = whyUnread.orElse("is not a known property (" + remedy + ")");
    boolean isTypo = distance <= 1 && !set.contains(closest);
    boolean isOfTls = whyUnread.isEmpty() && distance > 0 && OF_TLS.matcher(name).lookingAt();
    if (!isShared || (!text.isBlank() && (isTypo || isOfTls))) {
      throw new InvalidConfigException(name, HIDDEN, reason);
    }
    log.warn("ignoring {}, which {}", name, reason);
  }

  /** {@code text} without the credentials of any URL in it. */
  static String withoutCredentials(String text) {
    return text.replaceFirst("(?s)^(\\w+://)?.*@", "$1" + HIDDEN + "@");
  }
}
