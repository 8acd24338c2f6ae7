package io.replistore.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** How long tokens are valid, and on which gateways. */
class TokensTest {
  private static final Bytes SECRET = Bytes.utf8("secret");
  private static final User USER = new User(Optional.of("hash"), 7, new TreeSet<String>());

  private long now = 1_000_000;
  private final Tokens tokens = tokens();

  private Tokens tokens() {
    return new Tokens(Duration.ofSeconds(300), 100, () -> Instant.ofEpochMilli(now));
  }

  @Test
  void token_staysValidWhileItIsUsed() {
    String token = tokens.issue("a.b ü", USER, SECRET);
    for (int i = 0; i < 5; i++) {
      now += 299_000;
      assertThat(tokens.read(token, SECRET)).map(Tokens.Claim::user).contains("a.b ü");
    }
    now += 300_000;
    assertThat(tokens.read(token, SECRET)).isEmpty();
    assertThat(tokens.read(token, SECRET)).isEmpty();
  }

  @Test
  void token_ofAnotherGateway_isValid_unlessTheSecretDiffers() {
    String token = tokens.issue("a", USER, SECRET);
    assertThat(tokens().read(token, SECRET)).map(Tokens.Claim::since).contains(7L);
    assertThat(tokens.read(token, SECRET)).isPresent();
    assertThat(tokens.read(token, Bytes.utf8("other"))).isEmpty();
    assertThat(tokens.read("", SECRET)).isEmpty();
    assertThat(tokens.read(token.replace(".7.", ".8."), SECRET)).isEmpty();
  }

  @Test
  void loginForEachRequest_staysWithinTheLimit_andInvalidatesNoToken() {
    String old = tokens.issue("a", USER, SECRET);
    now += 299_000;
    assertThat(tokens.read(old, SECRET)).isPresent();
    List<String> all = new ArrayList<>(List.of(old));
    for (int i = 0; i < 500; i++) {
      String token = tokens.issue("a", USER, SECRET);
      all.add(token);
      now += 10;
      assertThat(tokens.read(token, SECRET)).isPresent();
      assertThat(tokens.size()).isLessThanOrEqualTo(100);
    }
    assertThat(all).allMatch(token -> tokens.read(token, SECRET).isPresent());
  }
}
