package io.replistore.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyTextTest {
  @ParameterizedTest
  @CsvSource({"EC, 256", "EC, 384", "EC, 521", "EdDSA, 255", "EdDSA, 448", "XDH, 448", "RSA, 1024"})
  void hide_keyOfAnySizeWithoutItsPemLines_isHidden(String algorithm, int bits)
      throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    byte[] key = generator.generateKeyPair().getPrivate().getEncoded();

    assertThat(KeyText.hide("cannot read " + Base64.getEncoder().encodeToString(key)))
        .isEqualTo("cannot read " + KeyText.HIDDEN);
  }

  @Test
  void hide_keyThatWindowsHasParsedAsAPath_isHidden() {
    String key = "MC4CAQAwBQYDK2VwBCIEI" + "abcd\\".repeat(8) + "abc";

    assertThat(KeyText.hide(key)).isEqualTo(KeyText.HIDDEN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/MEDIA", "/MIGRATION"})
  void hide_pathThatConsistsOfBase64Characters_isShown(String root) {
    String path = root + "/services/orders/production/secrets/certificates/member.key";

    assertThat(KeyText.hide(path)).isEqualTo(path);
  }
}
