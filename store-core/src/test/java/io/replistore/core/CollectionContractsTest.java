package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.ListTestSuiteBuilder;
import com.google.common.collect.testing.NavigableMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringListGenerator;
import com.google.common.collect.testing.TestStringSortedMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoredList;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.core.time.ManualTicker;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import junit.framework.TestResult;
import junit.framework.TestSuite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs Guava's tests of the JDK's contracts on the collections that the library implements. */
class CollectionContractsTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));

  @AfterEach
  void close() {
    store.close();
  }

  /** One test for a whole suite, because reporting its thousands of cases would take longer. */
  private static void assertPasses(TestSuite suite) {
    TestResult result = new TestResult();
    suite.run(result);

    assertThat(result.runCount()).isPositive();
    assertThat(
            Stream.of(result.failures(), result.errors())
                .flatMap(failures -> Collections.list(failures).stream())
                .limit(10))
        .isEmpty();
  }

  private NavigableMap<String, String> viewOf(Map<String, String> entries) {
    store.kv().delete(KeyRange.prefix("/k/"));
    KeySpace<String, String> keys =
        store.coordination().keySpace("/k/", Codec.utf8(), Codec.utf8());
    entries.forEach(keys::put);
    try (KeySpaceView<String, String> view = keys.view()) {
      return view.ready().join().map();
    }
  }

  @Test
  void mapOfAView_isANavigableMap() {
    Map<Map<String, String>, NavigableMap<String, String>> views = new HashMap<>();
    assertPasses(
        NavigableMapTestSuiteBuilder.using(
                new TestStringSortedMapGenerator() {
                  @Override
                  protected SortedMap<String, String> create(Map.Entry<String, String>[] entries) {
                    Map<String, String> content = new TreeMap<>();
                    Stream.of(entries)
                        .forEach(entry ->
                            content.put(entry.getKey(), Objects.requireNonNull(entry.getValue())));
                    return views.computeIfAbsent(content, CollectionContractsTest.this::viewOf);
                  }
                })
            .named("view")
            .withFeatures(CollectionSize.ANY, CollectionFeature.KNOWN_ORDER)
            .createTestSuite());
  }

  @Test
  void parallelStreamsOfAView_keepTheOrder() {
    NavigableMap<String, String> map = viewOf(Map.of("a", "1", "b", "2"));

    assertThat(
            Stream.of(map, map.descendingMap(), map.tailMap("b"))
                .<Collection<?>>flatMap(
                    part -> Stream.of(part.keySet(), part.values(), part.entrySet())))
        .allMatch(elements -> elements.spliterator().hasCharacteristics(Spliterator.ORDERED));
  }

  @Test
  void storedList_isAList() {
    assertPasses(
        listSuite(elements ->
            new StoredList<String>() {
              @Override
              public String get(int index) {
                return elements.get(index);
              }

              @Override
              public int size() {
                return elements.size();
              }
            }.mapped(element -> element)));
  }

  private static TestSuite listSuite(Function<List<String>, List<String>> factory) {
    return ListTestSuiteBuilder.using(
            new TestStringListGenerator() {
              @Override
              protected List<String> create(String[] elements) {
                return factory.apply(List.of(elements));
              }
            })
        .named("list")
        // A stored list prints only its size, so that a log line loads no element.
        .withFeatures(
            CollectionSize.ANY,
            CollectionFeature.KNOWN_ORDER,
            CollectionFeature.NON_STANDARD_TOSTRING)
        .createTestSuite();
  }
}
