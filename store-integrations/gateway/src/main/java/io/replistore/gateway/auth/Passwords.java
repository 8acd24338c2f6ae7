package io.replistore.gateway.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.password4j.BcryptFunction;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Outcomes;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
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

  /** A hash from an etcd snapshot. The cost is at most 14, as each step doubles the CPU time. */
  private static final Pattern BCRYPT =
      Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-4])\\$[./A-Za-z0-9]{53}");

  /** bcrypt ignores the rest of a password. */
  private static final int BCRYPT_BYTES_MAX = 72;

  private final int rounds;
  private final Executor executor;
  private final SecureRandom random = new SecureRandom();
  private final PasswordCache known = new PasswordCache(random);

  /** By user, hash and password. Unknown users have the same hash, which timing must not reveal. */
  private final Map<List<String>, CompletableFuture<Boolean>> running = new ConcurrentHashMap<>();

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
    return later(() -> {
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

  /**
   * As {@link #matches}, but equal logins that overlap share one hash and one slot in the queue.
   */
  CompletableFuture<Boolean> verifyLogin(String user, String hash, String password) {
    List<String> login = List.of(user, hash, password);
    CompletableFuture<Boolean> shared =
        running.computeIfAbsent(login, absent -> matches(hash, password));
    Outcomes.of(shared, (isRight, failure) -> running.remove(login, shared));
    return shared.copy();
  }

  /** Whether {@code password} matches {@code hash}; an empty hash matches nothing. */
  CompletableFuture<Boolean> matches(String hash, String password) {
    if (known.has(hash, password)) {
      return CompletableFuture.completedFuture(true);
    }
    return later(() -> {
      boolean isRight =
          hash.startsWith("$") ? matchesBcrypt(hash, password) : matchesPbkdf2(hash, password);
      if (isRight) {
        known.add(hash, password);
      }
      return isRight;
    });
  }

  private boolean matchesPbkdf2(String hash, String password) {
    String[] parts = (hash.isEmpty() ? OF_NOBODY.formatted(rounds) : hash).split(":", -1);
    byte[] salt = Base64.getDecoder().decode(parts[2]);
    byte[] expected = Base64.getDecoder().decode(parts[3]);
    return MessageDigest.isEqual(expected, derive(password, salt, Integer.parseInt(parts[1])));
  }

  private static boolean matchesBcrypt(String hash, String password) {
    byte[] bytes = password.getBytes(UTF_8);
    byte[] used = Arrays.copyOf(bytes, Math.min(bytes.length, BCRYPT_BYTES_MAX));
    if (!BCRYPT.matcher(hash).matches()) {
      return false;
    }
    // etcd writes "2a" but computes 2b. The library's 2a differs for non-ASCII passwords.
    String as2b = "$2b" + hash.substring(3);
    return BcryptFunction.getInstanceFromHash(as2b).check(used, as2b.getBytes(UTF_8));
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
