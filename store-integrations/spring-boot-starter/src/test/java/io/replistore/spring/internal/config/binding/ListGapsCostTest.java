package io.replistore.spring.internal.config.binding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;

class ListGapsCostTest {
  private static final int LISTS = 20;

  record Tenant(List<String> hosts) {}

  /** How often a binding lists the stored names. */
  private static int listings(BindHandler handler) {
    Map<String, Object> stored = new HashMap<>();
    for (int i = 0; i < LISTS; i++) {
      stored.put("tenants.t" + i + ".hosts[0]", "a");
    }
    AtomicInteger listings = new AtomicInteger();
    MapPropertySource source =
        new MapPropertySource(StoredProperties.SOURCE_NAME, stored) {
          @Override
          public String[] getPropertyNames() {
            listings.incrementAndGet();
            return super.getPropertyNames();
          }
        };
    Binder binder = new Binder(ConfigurationPropertySources.from(source));

    assertThat(binder.bind("tenants", Bindable.mapOf(String.class, Tenant.class), handler).get())
        .hasSize(LISTS);
    return listings.get();
  }

  @Test
  void manyLists_theNamesAreListedOnce() {
    assertThat(listings(new ListGaps(BindHandler.DEFAULT)))
        .isEqualTo(listings(BindHandler.DEFAULT) + 1);
  }
}
