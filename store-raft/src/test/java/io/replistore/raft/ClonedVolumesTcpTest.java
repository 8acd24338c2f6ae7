package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.core.NeedsSockets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Over real TCP. {@code ClonedVolumesTest} in store-simulator has the other cases. */
@NeedsSockets
class ClonedVolumesTcpTest extends ClonedVolumesFixture {
  @Test
  void clones_oneOriginalIsDown_areAllRejected() {
    ReplicatedStore b = original(1, PRODUCTION);
    original(2, PRODUCTION);

    awaitRejection(open(cloneOf(1)), "member b runs at " + PRODUCTION.get(1));
    awaitRejection(open(cloneOf(0)), "a copy of it at " + CLONES.get(1));

    assertThat(original(0, PRODUCTION).kv().get("price").utf8()).isEqualTo("10");
    assertThat(b.cluster().members()).extracting(Member::address).isEqualTo(PRODUCTION);
  }

  @Test
  void originals_allNewAddressesMapToTheSamePorts_countAsMoved() {
    List<String> renamed =
        PRODUCTION.stream().map(address -> address.replace("127.0.0.1", "localhost")).toList();
    ReplicatedStore a = original(0, renamed);
    ReplicatedStore b = original(1, renamed);

    a.kv().put("price", "11");
    assertThat(b.kv().get("price").utf8()).isEqualTo("11");
  }

  @Test
  void original_newAddressMapsToTheSamePort_isNotItsOwnClone() {
    List<String> renamed = new ArrayList<>(PRODUCTION);
    renamed.set(0, PRODUCTION.get(0).replace("127.0.0.1", "localhost"));
    ReplicatedStore a = original(0, renamed);
    original(1, renamed);

    assertThat(a.kv().get("price").utf8()).isEqualTo("10");
  }
}
