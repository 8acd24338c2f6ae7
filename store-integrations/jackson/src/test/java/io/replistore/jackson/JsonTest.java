package io.replistore.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.codec.Codec;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Both versions of Jackson write the same JSON. */
class JsonTest {
  private final ReplicatedStore store = InMemoryStore.create();

  @AfterEach
  void close() {
    store.close();
  }

  record Own(Duration time) {}

  @Test
  void healthAndStatus_needNoOtherModuleOfJackson2() throws IOException {
    var mapper =
        new com.fasterxml.jackson.databind.ObjectMapper()
            .registerModule(new ReplistoreJackson2Module());
    MemberHealth own = store.cluster().health().members().get(0);
    MemberHealth other =
        new MemberHealth(
            own.member(),
            own.condition(),
            0,
            Optional.of(Duration.ofSeconds(2)),
            Optional.empty(),
            own.report());

    for (Object result :
        List.of(store.status(), store.cluster().health(), store.cluster().localHealth(), other)) {
      assertThat(mapper.readTree(mapper.writeValueAsString(result)))
          .isEqualTo(mapper.readTree(Jackson.THREE.write(result)));
    }
    assertThatThrownBy(() -> mapper.writeValueAsString(new Own(Duration.ZERO)))
        .hasMessageContaining("jsr310");
  }

  enum Jackson {
    TWO {
      private final com.fasterxml.jackson.databind.ObjectMapper mapper =
          new com.fasterxml.jackson.databind.ObjectMapper().findAndRegisterModules();

      @Override
      String write(Object value) {
        try {
          return mapper.writeValueAsString(value);
        } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
          throw new AssertionError(e);
        }
      }

      @Override
      <T> T read(String json, Class<T> type) {
        try {
          return mapper.readValue(json, type);
        } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
          throw new AssertionError(e);
        }
      }

      @Override
      JsonCodecs codecs() {
        return new Jackson2Codecs(mapper);
      }
    },
    THREE {
      private final tools.jackson.databind.json.JsonMapper mapper =
          tools.jackson.databind.json.JsonMapper.builder().findAndAddModules().build();

      @Override
      String write(Object value) {
        return mapper.writeValueAsString(value);
      }

      @Override
      <T> T read(String json, Class<T> type) {
        return mapper.readValue(json, type);
      }

      @Override
      JsonCodecs codecs() {
        return new JacksonCodecs(mapper);
      }
    };

    abstract String write(Object value);

    abstract <T> T read(String json, Class<T> type);

    abstract JsonCodecs codecs();
  }

  @ParameterizedTest
  @EnumSource
  void write_entry_hasKeyAndValue(Jackson jackson) {
    store.kv().put("/config/rate", "100");

    String json = jackson.write(store.kv().get("/config/rate"));

    assertThat(json)
        .contains("\"key\":\"/config/rate\"")
        .contains("\"value\":\"100\"")
        .contains("\"modRevision\":2")
        .contains("\"header\":{\"member\":\"local\",\"revision\":2,\"term\":1}");
    KeyValue entry = store.kv().get("/config/rate").keyValue();
    assertThat(jackson.read(jackson.write(entry), KeyValue.class)).isEqualTo(entry);
  }

  @ParameterizedTest
  @EnumSource
  void write_status_includesTheLeader(Jackson jackson) {
    assertThat(jackson.write(store.status())).contains("\"leader\":\"local\"");
    assertThat(jackson.write(store.cluster().health())).contains("\"healthy\":true");
    assertThat(jackson.write(store.metrics())).contains("\"member\":\"local\"");
    assertThat(jackson.write(new LeaderAbsence.Electing())).isEqualTo("{\"type\":\"Electing\"}");
  }

  @ParameterizedTest
  @EnumSource
  void write_arbitraryBytes_roundTrip(Jackson jackson) {
    for (Bytes bytes :
        List.of(
            Bytes.empty(),
            Bytes.utf8("Grüße \"\n"),
            Bytes.of((byte) 0xff, (byte) 0),
            Bytes.utf8("data:;base64,AAEC"))) {
      assertThat(jackson.read(jackson.write(bytes), Bytes.class)).isEqualTo(bytes);
    }
    assertThat(jackson.write(Bytes.of((byte) 0xff))).isEqualTo("\"data:;base64,/w==\"");
    assertThat(jackson.write(Map.of(Bytes.utf8("a"), 1))).isEqualTo("{\"a\":1}");
    assertThat(jackson.write(KeyRange.closedOpen("a", "b")))
        .isEqualTo("{\"start\":\"a\",\"endExclusive\":\"b\"}");
  }

  @ParameterizedTest
  @EnumSource
  void write_transaction_hasAllResults(Jackson jackson) {
    store.kv().put("a", "1");

    String json = jackson.write(store.txn().then(Op.put("b", "2"), Op.get("a")).commit());

    assertThat(json).contains("\"succeeded\":true").contains("\"value\":\"1\"");
  }

  record Order(String id, Map<String, Integer> items) {}

  @ParameterizedTest
  @EnumSource
  void codecs_value_isStoredAsJson(Jackson jackson) {
    Codec<Order> codec = jackson.codecs().of(Order.class);
    Order order = new Order("7", new HashMap<>(Map.of("tea", 2, "milk", 1)));

    assertThat(codec.encode(order).utf8())
        .isEqualTo("{\"id\":\"7\",\"items\":{\"milk\":1,\"tea\":2}}");
    assertThat(codec.decode(codec.encode(order))).isEqualTo(order);
    for (String bad : Arrays.asList("null", "{} {}", "{", "")) {
      assertThatThrownBy(() -> codec.decode(Bytes.utf8(bad))).isInstanceOf(RuntimeException.class);
    }
  }
}
