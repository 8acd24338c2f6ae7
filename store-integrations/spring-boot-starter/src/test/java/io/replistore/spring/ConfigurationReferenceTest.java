package io.replistore.spring;

import io.replistore.core.ConfigurationReference;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ConfigurationReferenceTest {
  @Test
  void properties_areDocumented() throws IOException {
    ConfigurationReference.assertLists(
        "## Properties",
        Options.all()
            .filter(option -> !option.has(Option.Trait.WITHOUT_SPRING))
            .map(Option::property)
            .toList());
  }
}
