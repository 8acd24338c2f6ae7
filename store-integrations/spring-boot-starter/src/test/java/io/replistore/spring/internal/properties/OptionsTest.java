package io.replistore.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.client.RemoteStoreConfig;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.raft.RaftStoreConfig;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OptionsTest {
  /** The options that take code, which no property can express, or the properties themselves. */
  private static final Set<String> EXEMPT = Set.of("ticker", "settings");

  @ParameterizedTest
  @EnumSource
  void eachBuilderMethod_hasARowUnlessExempt(StoreKind mode) {
    Class<?> builder =
        switch (mode) {
          case RAFT -> RaftStoreConfig.Builder.class;
          case CLIENT -> RemoteStoreConfig.Builder.class;
          case MEMORY -> InMemoryOptions.class;
        };
    List<String> methods =
        Stream.of(builder.getMethods())
            .filter(method -> method.getReturnType() == builder)
            .map(Method::getName)
            .filter(name -> !EXEMPT.contains(name))
            .toList();

    assertThat(Options.of(mode).map(Option::setter).filter(name -> !name.isEmpty()))
        .hasSameElementsAs(methods);
  }

  @Test
  void formats_matchTheTypesThatSpringBinds() {
    Map<String, Class<?>> types = new HashMap<>();
    PropertyReader.collect(PropertyReader.PREFIX, ReplistoreProperties.class, types);

    assertThat(Options.TABLE)
        .filteredOn(row -> row.format() != Format.SPRING)
        .allMatch(row -> row.format() == PropertyFormats.of(types.get(row.property())));
  }

  @Test
  void propertiesAndRows_match() {
    Map<String, Class<?>> types = new HashMap<>();
    PropertyReader.collect(PropertyReader.PREFIX, ReplistoreProperties.class, types);

    assertThat(types.keySet())
        .allMatch(name -> Options.TABLE.stream().anyMatch(row -> row.covers(name)));
    assertThat(Options.TABLE).allMatch(row -> types.keySet().stream().anyMatch(row::covers));
  }
}
