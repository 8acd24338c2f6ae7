package io.replistore.gateway.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Bytes;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Tokens that clients get at login and send with each request. They are signed with a secret that
 * all gateways share, so each gateway accepts the others' tokens. An unused token expires.
 */
final class Tokens {
  private static final String ALGORITHM = "HmacSHA256";
  private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

  private final Duration lifetime;
  private final long usesMax;
  private final InstantSource clock;

  /** Each token's claim, and when it was last used on this gateway. */
  private final Map<String, Use> uses = new ConcurrentHashMap<>();

  private volatile long cleanedMillis;

  /**
   * A token's content.
   *
   * @param issuedMillis when it was issued
   * @param since {@link User#since} of its user
   * @param user the user name
   */
  record Claim(long issuedMillis, long since, String user) {
    private String text() {
      return issuedMillis + "." + since + "." + ENCODER.encodeToString(user.getBytes(UTF_8));
    }
  }

  private record Use(Claim claim, Bytes secret, long lastMillis) {
    /** How much earlier the token expires if this use is forgotten. */
    long extensionMillis() {
      return lastMillis - claim.issuedMillis();
    }
  }

  Tokens(Duration lifetime, long usesMax, InstantSource clock) {
    this.usesMax = usesMax;
    this.lifetime = lifetime;
    this.clock = clock;
  }

  String issue(String name, User user, Bytes secret) {
    String text = new Claim(clock.millis(), user.since(), name).text();
    return text + "." + ENCODER.encodeToString(sign(text, secret));
  }

  /** The claim of {@code token}; empty if it has expired or was not issued by this cluster. */
  Optional<Claim> read(String token, Bytes secret) {
    long now = clock.millis();
    Use known = uses.get(token);
    Optional<Claim> claim =
        known != null && known.secret().equals(secret)
            ? Optional.of(known.claim())
            : verified(token, secret);
    long last = known == null ? claim.map(Claim::issuedMillis).orElse(0L) : known.lastMillis();
    if (claim.isEmpty() || now - last >= lifetime.toMillis()) {
      return Optional.empty();
    }
    uses.put(token, new Use(claim.get(), secret, now));
    if (needsCleaning(now)) {
      clean(now);
    }
    return claim;
  }

  private boolean needsCleaning(long now) {
    return now - cleanedMillis >= lifetime.toMillis() || uses.size() > usesMax;
  }

  /**
   * Removes expired tokens, and if needed those that lose the least by it. A forgotten token is
   * valid for its lifetime from the login, so clients that log in for each request lose nothing.
   */
  private synchronized void clean(long now) {
    if (!needsCleaning(now)) {
      return;
    }
    cleanedMillis = now;
    uses.values().removeIf(use -> now - use.lastMillis() >= lifetime.toMillis());
    long excess = uses.size() - usesMax / 4 * 3;
    if (excess > 0) {
      uses.entrySet().stream()
          .sorted(Comparator.comparingLong(entry -> entry.getValue().extensionMillis()))
          .limit(excess)
          .forEach(entry -> uses.remove(entry.getKey(), entry.getValue()));
    }
  }

  /** The number of remembered tokens. */
  int size() {
    return uses.size();
  }

  private static Optional<Claim> verified(String token, Bytes secret) {
    if (secret.isEmpty()) {
      return Optional.empty();
    }
    int end = token.lastIndexOf('.');
    String text = token.substring(0, Math.max(0, end));
    try {
      byte[] signature = Base64.getUrlDecoder().decode(token.substring(end + 1));
      if (end < 0 || !MessageDigest.isEqual(signature, sign(text, secret))) {
        return Optional.empty();
      }
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    String[] parts = text.split("\\.", 3);
    return Optional.of(
        new Claim(
            Long.parseLong(parts[0]),
            Long.parseLong(parts[1]),
            new String(Base64.getUrlDecoder().decode(parts[2]), UTF_8)));
  }

  private static byte[] sign(String text, Bytes secret) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret.toByteArray(), ALGORITHM));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must provide " + ALGORITHM, e);
    }
  }
}
