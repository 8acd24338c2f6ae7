package io.replistore.examples.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.jackson.JsonCodecs;
import io.replistore.junit5.ReplistoreTest;
import io.replistore.spring.LiveConfigurations;
import io.replistore.spring.ReplistoreAutoConfiguration;
import io.replistore.spring.ReplistoreJacksonAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** The controller in a slice test, set up as the manual describes. */
@WebMvcTest(properties = "replistore.mode=memory")
@ImportAutoConfiguration({
  ReplistoreAutoConfiguration.class,
  ReplistoreJacksonAutoConfiguration.class
})
@ReplistoreTest
class SettingsControllerTest {
  @Autowired MockMvcTester mvc;
  @Autowired LiveConfigurations live;

  @Test
  void put_writesToTheInjectedStoreUntilFrozen(ReplicatedStore store) {
    assertThat(mvc.put().uri("/settings/rate").content("100")).hasStatusOk();
    assertThat(store.kv().get("/settings/rate").utf8()).isEqualTo("100");

    live.await(store.kv().put("/flags/frozen", "true").revision()).join();

    assertThat(mvc.put().uri("/settings/rate").content("200")).hasStatus(409);
    assertThat(mvc.get().uri("/settings/rate")).hasBodyTextEqualTo("100");
  }

  @Test
  void jsonCodecs_areAvailable(@Autowired JsonCodecs codecs) {
    assertThat(codecs.of(String.class).encode("a").utf8()).isEqualTo("\"a\"");
  }
}
