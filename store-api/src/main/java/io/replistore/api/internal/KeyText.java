package io.replistore.api.internal;

import java.util.regex.Pattern;

/**
 * Keeps a private key out of messages. Platforms inject secrets as text, so users give a key where
 * its path belongs. Only for Replistore's own modules: it may change in any release.
 */
public final class KeyText {
  /** What a message shows instead. It is a valid file name on all platforms. */
  public static final String HIDDEN = "(the text of a key, not a path)";

  private static final String PEM =
      "-{0,5}BEGIN [A-Z0-9 ]{0,20}PRIVATE KEY.*?(?:END [A-Z0-9 ]{0,20}PRIVATE KEY-*|\\z)";

  /**
   * How the Base64 of a key begins: a long DER sequence, a medium one with a version number or an
   * inner sequence, or a short one with a version number.
   */
  private static final String DER = "MII|MI[GH].(?:AgE|M)|M[A-H][A-Za-z0-9]CAQ";

  /**
   * The Base64 of a PEM file, as in a Kubernetes secret, or of a key without its PEM lines. A path
   * on Windows has backslashes in place of the slashes.
   */
  private static final String BASE64 =
      "(?<![A-Za-z0-9])(?:LS0tLS1CRUdJTi|" + DER + ")[A-Za-z0-9+/\\\\]{40}[A-Za-z0-9+/=\\s\\\\]*";

  private static final Pattern KEY = Pattern.compile(PEM + "|" + BASE64, Pattern.DOTALL);

  private KeyText() {}

  /** {@code text} with {@link #HIDDEN} in place of each key. */
  public static String hide(String text) {
    return KEY.matcher(text).replaceAll(HIDDEN);
  }

  /** Whether {@code text} contains a key, or did so before {@link #hide}. */
  public static boolean isIn(String text) {
    return hide(text).contains(HIDDEN);
  }
}
