package io.replistore.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void hide_pathThatConsistsOfBase64Characters_isShown() {
    String path = "/MEDIA/services/orders/production/secrets/certificates/member.key";

    assertThat(KeyText.hide(path)).isEqualTo(path);
  }
}
