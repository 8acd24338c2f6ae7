package io.replistore.junit5;

import io.replistore.core.ConfigurationReference;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ConfigurationReferenceTest {
  @Test
  void builderOptions_areDocumented() throws IOException {
    ConfigurationReference.assertListsOptionsOf(ReplistoreExtension.Builder.class);
  }
}
