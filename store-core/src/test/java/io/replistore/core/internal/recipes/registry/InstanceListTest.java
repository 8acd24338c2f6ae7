package io.replistore.core.internal.recipes.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.registry.ServiceInstance;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InstanceListTest {
  @Test
  void randomChanges_matchASortedMap_andLeaveEarlierListsAlone() {
    Random random = new Random(1);
    TreeMap<Bytes, ServiceInstance> model = new TreeMap<>();
    InstanceList list = InstanceList.EMPTY;
    for (int i = 0; i < 300; i++) {
      InstanceList before = list;
      List<ServiceInstance> expected = List.copyOf(model.values());
      Bytes key = Bytes.utf8("k" + random.nextInt(40));
      if (random.nextInt(3) == 0) {
        model.remove(key);
        list = list.without(key);
      } else {
        ServiceInstance instance = ServiceInstance.of("s", "a:" + i);
        model.put(key, instance);
        list = list.with(key, instance);
      }

      assertThat(before.stream().toList()).isEqualTo(expected);
      assertThat(IntStream.range(0, before.size()).mapToObj(before::get).toList())
          .isEqualTo(expected);
    }
  }
}
