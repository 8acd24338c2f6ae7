package io.replistore.gateway.auth;

import io.replistore.gateway.translate.EtcdStatus;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Hashes passwords slowly, to resist brute force. Runs on dedicated threads, so that other requests
 * do not wait for it.
 */
final class Passwords {
  private static final String ALGORITHM = "PBKDF2WithHmacSHA512";
  private static final String NAME = "pbkdf2-sha512";
  private static final int SALT_BYTES = 16;
  private static final int HASH_BITS = 256;

  /** A dummy hash, so that rejecting an unknown user takes as long as a wrong password. */
  private static final String OF_NOBODY = NAME + ":%d:AAAAAAAAAAAAAAAAAAAAAA==:AAAA";

  private final int rounds;
  private final Executor executor;
  private final SecureRandom random = new SecureRandom();
  private final PasswordCache known = new PasswordCache(random);

  Passwords(int rounds, Executor executor) {
    this.rounds = rounds;
    this.executor = executor;
  }

  /**
   * The hash of {@code password}, with the parameters needed to verify it. The first login after
   * setting it is fast.
   */
  CompletableFuture<String> hash(String password) {
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return later(
        () -> {
          String hash =
              String.join(
                  ":",
                  NAME,
                  Integer.toString(rounds),
                  Base64.getEncoder().encodeToString(salt),
                  Base64.getEncoder().encodeToString(derive(password, salt, rounds)));
          known.add(hash, password);
          return hash;
        });
  }

  /** Whether {@code password} matches {@code hash}; an empty hash matches nothing. */
  CompletableFuture<Boolean> matches(String hash, String password) {
    if (known.has(hash, password)) {
      return CompletableFuture.completedFuture(true);
    }
    String[] parts = (hash.isEmpty() ? OF_NOBODY.formatted(rounds) : hash).split(":", -1);
    byte[] salt = Base64.getDecoder().decode(parts[2]);
    byte[] expected = Base64.getDecoder().decode(parts[3]);
    return later(
        () -> {
          byte[] derived = derive(password, salt, Integer.parseInt(parts[1]));
          boolean isRight = MessageDigest.isEqual(expected, derived);
          if (isRight) {
            known.add(hash, password);
          }
          return isRight;
        });
  }

  private <T> CompletableFuture<T> later(Supplier<T> work) {
    try {
      return CompletableFuture.supplyAsync(work, executor);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(EtcdStatus.TOO_MANY_REQUESTS.exception());
    }
  }

  private static byte[] derive(String password, byte[] salt, int rounds) {
    PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, rounds, HASH_BITS);
    try {
      return SecretKeyFactory.getInstance(ALGORITHM).generateSecret(spec).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM must provide " + ALGORITHM, e);
    } finally {
      spec.clearPassword();
    }
  }
}
