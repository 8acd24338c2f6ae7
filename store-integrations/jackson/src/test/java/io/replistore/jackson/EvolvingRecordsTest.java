package io.replistore.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.core.InMemoryStore;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Two versions of an application share the record of docs/guide/typed-keys.md. */
class EvolvingRecordsTest {
  @AutoClose private final ReplicatedStore store = InMemoryStore.create();

  record Account(String plan, @JsonAnyGetter @JsonAnySetter Map<String, Object> unknown) {
    Account withPlan(String plan) {
      return new Account(plan, unknown);
    }
  }

  record AccountV2(
      String plan,
      @Nullable BigDecimal credit,
      @Nullable List<Seat> seats,
      @JsonAnyGetter @JsonAnySetter Map<String, Object> unknown) {}

  record Seat(long user, @Nullable String role) {}

  @Test
  void jackson3_writeOfVersion1_keepsThePropertiesOfVersion2() {
    JsonMapper mapper =
        JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    bothVersionsWrite(new JacksonCodecs(mapper));
  }

  @Test
  void jackson2_writeOfVersion1_keepsThePropertiesOfVersion2() {
    ObjectMapper mapper =
        new ObjectMapper()
            .enable(
                com.fasterxml.jackson.databind.DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    bothVersionsWrite(new Jackson2Codecs(mapper));
  }

  private void bothVersionsWrite(JsonCodecs json) {
    KeySpace<String, Account> v1 =
        store.coordination().keySpace("/accounts/", Codec.utf8(), json.of(Account.class));
    KeySpace<String, AccountV2> v2 =
        store.coordination().keySpace("/accounts/", Codec.utf8(), json.of(AccountV2.class));
    BigDecimal credit = new BigDecimal("12345678901234567.890");
    List<Seat> seats = List.of(new Seat(Long.MAX_VALUE, null));

    v1.put("ann", new Account("free", Map.of()));
    assertThat(store.kv().get("/accounts/ann").utf8()).isEqualTo("{\"plan\":\"free\"}");
    AccountV2 old = v2.get("ann").orElseThrow().value();
    assertThat(old).isEqualTo(new AccountV2("free", null, null, Map.of()));

    v2.put("ann", new AccountV2(old.plan(), credit, seats, old.unknown()));
    Entry<String, Account> seen = v1.get("ann").orElseThrow();
    assertThat(v1.compareAndSet("ann", seen.modRevision(), seen.value().withPlan("pro")))
        .isPresent();

    assertThat(v2.get("ann").orElseThrow().value())
        .isEqualTo(new AccountV2("pro", credit, seats, Map.of()));
  }
}
