package io.replistore.junit5;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.testkit.engine.EventConditions.finishedWithFailure;
import static org.junit.platform.testkit.engine.TestExecutionResultConditions.message;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.NeedsSockets;
import io.replistore.core.testing.TestStore;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

@NeedsSockets
class EtcdEndpointTest {
  private static final Queue<EtcdEndpoint> OWN = new ConcurrentLinkedQueue<>();
  private static final Queue<EtcdEndpoint> SHARED = new ConcurrentLinkedQueue<>();
  private static final Map<EtcdEndpoint, Socket> CONNECTIONS = new ConcurrentHashMap<>();

  @ReplistoreTest
  static class PerTest {
    @RepeatedTest(2)
    void put(EtcdEndpoint etcd, ReplicatedStore store) throws IOException {
      OWN.add(connected(etcd));
      assertThat(etcd.url()).matches("http://127\\.0\\.0\\.1:\\d+");
      assertThat(etcd.store()).isSameAs(store);
      assertThat(putOverHttp(etcd)).contains("\"revision\":\"2\"");
      assertThat(store.kv().get("a").utf8()).isEqualTo("1");
    }
  }

  @ReplistoreTest
  static class PerClass {
    @BeforeAll
    static void open(EtcdEndpoint etcd) throws IOException {
      SHARED.add(connected(etcd));
    }

    @RepeatedTest(2)
    void put(EtcdEndpoint etcd) throws IOException {
      assertThat(SHARED).containsExactly(etcd);
      assertThat(putOverHttp(etcd)).contains("revision");
    }
  }

  @ReplistoreTest
  static class WithFaults {
    @Test
    void put(EtcdEndpoint etcd, TestStore test) throws IOException {
      assertThat(etcd.store()).isSameAs(test.store());
      test.loseNextResponse(KeyRange.single("a"));
      assertThatThrownBy(() -> putOverHttp(etcd)).isInstanceOf(IOException.class);
      assertThat(putOverHttp(etcd)).contains("\"revision\":\"3\"");
    }
  }

  @ReplistoreTest
  static class BothParameters {
    @Test
    void store(ReplicatedStore store) {}

    @Test
    void endpoint(EtcdEndpoint etcd) {}
  }

  @Test
  void endpoint_eachTest_isNewAndClosedAfterwards() {
    run(PerTest.class).assertStatistics(all -> all.succeeded(2));

    assertThat(OWN).hasSize(2).doesNotHaveDuplicates().allSatisfy(EtcdEndpointTest::assertClosed);
  }

  @Test
  void endpoint_requestedBeforeAll_isSharedAndClosedAfterTheClass() {
    run(PerClass.class).assertStatistics(all -> all.succeeded(2));

    assertThat(SHARED).singleElement().satisfies(EtcdEndpointTest::assertClosed);
  }

  @Test
  void endpoint_besideATestStore_hasItsFaults() {
    run(WithFaults.class).assertStatistics(all -> all.succeeded(1));
  }

  @Test
  void endpoint_withoutStoreGateway_namesTheDependency() throws Exception {
    URL[] own = {location(ReplistoreExtension.class), location(EtcdEndpointTest.class)};
    try (URLClassLoader loader = new URLClassLoader(own, new Without("io.replistore.gateway."))) {
      Events events = run(loader.loadClass(BothParameters.class.getName()));

      events.assertStatistics(all -> all.succeeded(1).failed(1));
      events
          .failed()
          .assertEventsMatchExactly(
              finishedWithFailure(
                  message(text -> text.contains("needs io.replistore:store-gateway"))));
    }
  }

  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  private static Events run(Class<?> tests) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(selectClass(tests))
        .execute()
        .testEvents();
  }

  /** Puts {@code a=1}, and returns the response. */
  private static String putOverHttp(EtcdEndpoint etcd) throws IOException {
    URLConnection http = URI.create(etcd.url() + "/v3/kv/put").toURL().openConnection();
    http.setRequestProperty("Content-Type", "application/json");
    http.setDoOutput(true);
    http.getOutputStream().write("{\"key\":\"YQ==\",\"value\":\"MQ==\"}".getBytes(UTF_8));
    try (InputStream response = http.getInputStream()) {
      return new String(response.readAllBytes(), UTF_8);
    }
  }

  /** Keeps a connection, because another test can bind the port of a closed endpoint. */
  private static EtcdEndpoint connected(EtcdEndpoint etcd) throws IOException {
    URI url = URI.create(etcd.url());
    CONNECTIONS.put(etcd, new Socket(url.getHost(), url.getPort()));
    return etcd;
  }

  private static void assertClosed(EtcdEndpoint etcd) {
    assertThatThrownBy(
            () -> {
              try (Socket connection = CONNECTIONS.remove(etcd)) {
                connection.setSoTimeout(60_000);
                new DataInputStream(connection.getInputStream()).readByte();
              }
            })
        .isInstanceOfAny(EOFException.class, SocketException.class);
    assertThatThrownBy(etcd.store()::status).isInstanceOf(StoreClosedException.class);
  }
}
