package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PasswordsTest {
  private final AtomicInteger slow = new AtomicInteger();
  private final Passwords passwords = ofOneGateway();

  private Passwords ofOneGateway() {
    return new Passwords(
        1,
        work -> {
          slow.incrementAndGet();
          work.run();
        });
  }

  @Test
  void rightPassword_isHashedOnceByEachGateway_wrongOnesEachTime() {
    String hash = passwords.hash("secret").join();
    Passwords elsewhere = ofOneGateway();
    for (int i = 0; i < 3; i++) {
      assertThat(passwords.matches(hash, "secret").join()).isTrue();
    }
    assertThat(slow).hasValue(1);
    for (int i = 0; i < 3; i++) {
      assertThat(elsewhere.matches(hash, "secret").join()).isTrue();
    }
    assertThat(slow).hasValue(2);
    for (int i = 0; i < 3; i++) {
      assertThat(passwords.matches(hash, "guess").join()).isFalse();
    }
    assertThat(slow).hasValue(5);
    assertThat(passwords.matches(passwords.hash("new").join(), "secret").join()).isFalse();
    assertThat(passwords.matches("", "secret").join()).isFalse();
  }
}
