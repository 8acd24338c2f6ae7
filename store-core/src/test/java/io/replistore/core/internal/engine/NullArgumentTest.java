package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.stm.Stm;
import io.replistore.api.stm.StmAction;
import io.replistore.api.stm.StmFunction;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A null argument throws immediately, from the call itself. */
class NullArgumentTest {
  private static final Map<Class<?>, Object> SAMPLES =
      Map.ofEntries(
          Map.entry(String.class, "a/"),
          Map.entry(Bytes.class, Bytes.utf8("a")),
          Map.entry(KeyRange.class, KeyRange.all()),
          Map.entry(Revision.class, Revision.of(1)),
          Map.entry(LeaseId.class, LeaseId.of(7)),
          Map.entry(MemberId.class, MemberId.of("local")),
          Map.entry(Duration.class, Duration.ofSeconds(1)),
          Map.entry(UnaryOperator.class, UnaryOperator.identity()),
          Map.entry(Function.class, (Function<Object, String>) _ -> "a"),
          Map.entry(WatchListener.class, (WatchListener) signal -> {}),
          Map.entry(LeadershipListener.class, (LeadershipListener) (leader, term) -> {}),
          Map.entry(Codec.class, Codec.utf8()),
          Map.entry(ConfigReader.class, (ConfigReader<String>) values -> "a"),
          Map.entry(Map.class, Map.of()),
          Map.entry(ServiceInstance.class, ServiceInstance.of("a", "b")),
          Map.entry(List.class, List.of("a")),
          Map.entry(TopicStart.class, TopicStart.now()),
          Map.entry(TopicListener.class, new IgnoringListener()),
          Map.entry(StmFunction.class, (StmFunction<String, RuntimeException>) tx -> ""),
          Map.entry(StmAction.class, (StmAction<RuntimeException>) tx -> {}),
          Map.entry(TxnRequest.class, TxnRequest.when(Compare.version("a").isEqualTo(0))),
          Map.entry(long.class, 1L),
          Map.entry(int.class, 1),
          Map.entry(boolean.class, false));

  private static Map<Class<?>, Object> subjects(ReplicatedStore store) {
    Map<Class<?>, Object> subjects = new HashMap<>();
    for (Class<?> part : List.of(ReplicatedStore.class, io.replistore.api.AsyncStore.class)) {
      Object owner = part == ReplicatedStore.class ? store : store.async();
      for (Method getter : part.getMethods()) {
        if (getter.getParameterCount() == 0 && getter.getReturnType().isInterface()) {
          subjects.put(getter.getReturnType(), call(getter, owner));
        }
      }
    }
    for (Object options :
        List.of(
            GetOptions.DEFAULT,
            PutOptions.DEFAULT,
            RangeOptions.DEFAULT,
            DeleteOptions.DEFAULT,
            CompactOptions.DEFAULT,
            TxnOptions.DEFAULT,
            WatchOptions.DEFAULT,
            StoreLimits.DEFAULT,
            InMemoryOptions.DEFAULT,
            KeyRange.all())) {
      subjects.put(options.getClass(), options);
    }
    subjects.put(Stm.class, store.coordination().stm());
    subjects.put(KeySpace.class, store.coordination().keySpace("a/", Codec.utf8(), Codec.utf8()));
    subjects.put(ServiceRegistry.class, store.coordination().registry("a"));
    subjects.put(ServiceInstance.class, ServiceInstance.of("a", "b"));
    subjects.put(Topic.class, store.coordination().topic("a", Codec.utf8()));
    subjects.put(Op.class, Op.get("a"));
    subjects.put(Compare.class, Compare.version("a").isEqualTo(0));
    return subjects;
  }

  private static Object call(Method method, Object owner) {
    try {
      return method.invoke(owner);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void everyParameter_null_throwsNullPointerException() {
    List<String> wrong = new ArrayList<>();
    int tried = 0;
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      for (Map.Entry<Class<?>, Object> subject : subjects(store).entrySet()) {
        for (Method method : subject.getKey().getDeclaredMethods()) {
          if (Modifier.isPublic(method.getModifiers())
              && !method.isSynthetic()
              && !method.getName().equals("equals")) {
            tried += tryAll(method, subject.getValue(), wrong);
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(tried).isGreaterThan(100);
  }

  private static int tryAll(Method method, Object subject, List<String> wrong) {
    Class<?>[] types = method.getParameterTypes();
    int tried = 0;
    for (int i = 0; i < types.length; i++) {
      if (!types[i].isPrimitive()) {
        tryOne(method, subject, i, null, wrong);
        tried++;
      }
      if (types[i] == UnaryOperator.class) {
        tryOne(method, subject, i, (UnaryOperator<Object>) options -> null, wrong);
      }
    }
    return tried;
  }

  private static void tryOne(
      Method method, Object subject, int parameter, @Nullable Object value, List<String> wrong) {
    Object[] arguments = Arrays.stream(method.getParameterTypes()).map(SAMPLES::get).toArray();
    arguments[parameter] = value;
    String what = outcome(method, subject, arguments);
    if (!what.equals(NullPointerException.class.getName())) {
      wrong.add(method + ", parameter " + parameter + ": " + what);
    }
  }

  private static String outcome(Method method, Object subject, Object[] arguments) {
    try {
      return "returns " + method.invoke(subject, arguments);
    } catch (InvocationTargetException e) {
      return e.getCause().getClass().getName();
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }

  private static final class IgnoringListener implements TopicListener<String> {
    @Override
    public void onMessages(TopicBatch<String> batch) {}

    @Override
    public void onGap(TopicGap gap) {}
  }
}
