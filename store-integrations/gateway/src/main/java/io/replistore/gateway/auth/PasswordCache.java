package io.replistore.gateway.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Caches verified passwords, so that repeated logins are cheap: every {@code etcdctl} run logs in.
 * The entries are useless without a key that never leaves this process. A wrong password still
 * takes the full time.
 */
final class PasswordCache {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;
  private static final int USERS_MAX = 1_000;

  private final SecretKeySpec key;

  /** Keyed by the stored hash, which differs after each password change. */
  @GuardedBy("this")
  private final Map<String, byte[]> codes =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, byte[]> eldest) {
          return size() > USERS_MAX;
        }
      };

  PasswordCache(SecureRandom random) {
    byte[] secret = new byte[KEY_BYTES];
    random.nextBytes(secret);
    this.key = new SecretKeySpec(secret, ALGORITHM);
  }

  /** Whether {@code password} was verified against {@code hash} before. */
  synchronized boolean has(String hash, String password) {
    byte[] known = codes.get(hash);
    return known != null && MessageDigest.isEqual(known, code(password));
  }

  synchronized void add(String hash, String password) {
    codes.put(hash, code(password));
  }

  private byte[] code(String password) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return mac.doFinal(password.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must provide " + ALGORITHM, e);
    }
  }
}
