package io.replistore.spring;

import io.replistore.core.ConfigurationReference;
import io.replistore.spring.internal.properties.ReplistoreProperties;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConfigurationReferenceTest {
  @Test
  void properties_areDocumented() throws IOException {
    ConfigurationReference.assertLists(
        "## Properties", properties("replistore", ReplistoreProperties.class).toList());
  }

  private static Stream<String> properties(String name, Class<?> type) {
    if (!type.isRecord()) {
      return Stream.of(name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT));
    }
    return Stream.of(type.getRecordComponents())
        .flatMap(component -> properties(name + "." + component.getName(), component.getType()));
  }
}
