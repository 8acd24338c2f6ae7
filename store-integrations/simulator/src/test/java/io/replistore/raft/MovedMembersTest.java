package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that come back at other addresses, as pods and containers do. */
@Simulated(seeds = 1)
@NeedsProcesses
class MovedMembersTest extends MovedMembersFixture {
  /** The number of restarts; 100 with {@code -Dreplistore.full=true}. */
  private static final int ROUNDS = Boolean.getBoolean("replistore.full") ? 100 : 4;

  private void closeAll() {
    stores.forEach(ReplicatedStore::close);
    stores.clear();
  }

  /** It does not know which address its peers have recorded for it. */
  @Test
  void open_memberHasMovedBeforeItHadAnyData_isFound() {
    List<String> all = freeAddresses(4);
    stores.add(open(0, all.subList(0, 3)));
    stores.add(open(1, all.subList(0, 3)));

    List<String> after = List.of(all.get(0), all.get(1), all.get(3));
    stores.add(open(2, after));

    write(stores.get(0), "1");
    awaitTable(after);
  }

  @Test
  void open_allHaveMovedAtOnce_findEachOtherByTheirNames() {
    List<String> addresses = new ArrayList<>(freeAddresses(4));
    openAll(addresses.subList(0, 3));
    write(stores.get(0), "1");
    Random random = new Random(7);
    for (int round = 2; round < 5; round++) {
      closeAll();
      // Most get the previous address of another member.
      Collections.shuffle(addresses, random);
      List<String> moved = List.copyOf(addresses.subList(0, 3));
      openAll(moved);

      write(stores.get(round % 3), "" + round);
      assertThat(stores.get(0).kv().get("k").utf8()).isEqualTo("" + round);
      awaitTable(moved);
    }
  }

  /** Whichever member leads, no address can be recorded without the leader's own. */
  @Test
  void open_eachHasTakenTheAddressOfAnother_allAddressesAreRecorded() {
    List<String> before = freeAddresses(3);
    openAll(before);
    write(stores.get(0), "1");
    awaitTable(before);
    closeAll();

    List<String> rotated = List.of(before.get(1), before.get(2), before.get(0));
    openAll(rotated);

    write(stores.get(0), "2");
    awaitTable(rotated);
  }

  /**
   * A rolling restart, each time at an address that was free or had belonged to another member. The
   * configuration of the peers is never updated.
   */
  @Test
  void open_rollingRestartsAtChangingAddresses_nothingIsLost() {
    List<String> all = freeAddresses(5);
    List<String> present = new ArrayList<>(all.subList(0, 3));
    openAll(present);
    Random random = new Random(11);
    for (int round = 0; round < ROUNDS; round++) {
      write(stores.get(random.nextInt(3)), "" + round);
      int member = round % 3;
      stores.get(member).close();
      List<String> free = all.stream().filter(address -> !present.contains(address)).toList();
      present.set(member, free.get(random.nextInt(free.size())));
      stores.set(member, open(member, present));

      ReplicatedStore requested = stores.get(random.nextInt(3));
      assertThat(requested.kv().get("k", o -> o.timeout(LONG)).utf8()).isEqualTo("" + round);
      // A member that restarts before it has learned its peers' new addresses cannot find them.
      awaitTable(present);
    }
  }

  /** As with pods that know only themselves and the name of their service. */
  @Test
  void open_allHaveMovedAndKnowOnlyThemselves_discoveryReconnectsThem() {
    List<String> all = freeAddresses(6);
    openAll(all.subList(0, 3));
    write(stores.get(0), "1");
    closeAll();

    List<String> moved = all.subList(3, 6);
    Discovery service = Discovery.of(moved.get(2), moved.get(0), moved.get(1));
    for (int i = 0; i < NAMES.size(); i++) {
      List<String> known = new ArrayList<>(all.subList(0, 3));
      known.set(i, moved.get(i));
      stores.add(RaftStore.open(config(i, known).discover(service).build()));
    }

    write(stores.get(1), "2");
    awaitTable(moved);
  }

  /** The member table of the returning member has only addresses that refuse connections. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void open_allOthersHaveMoved_hasEveryAcknowledgedWrite(boolean discovers) {
    List<String> all = freeAddresses(5);
    List<String> before = all.subList(0, 3);
    List<String> after = List.of(all.get(0), all.get(3), all.get(4));
    writeWithoutFirstMember(before, after);

    assertOpensUpToDate(discovers ? config(0, before).discover(() -> after) : config(0, after));
  }

  @Test
  void open_othersHaveSwappedAddresses_hasEveryAcknowledgedWrite() {
    List<String> before = freeAddresses(3);
    List<String> after = List.of(before.get(0), before.get(2), before.get(1));
    writeWithoutFirstMember(before, after);

    assertOpensUpToDate(config(0, before).discover(() -> after));
  }

  @Test
  void open_newMemberKnowsOnlyADiscovery_isAddedAndServes() {
    List<String> all = freeAddresses(4);
    openAll(all.subList(0, 3));
    write(stores.get(0), "1");

    ReplicatedStore joining =
        RaftStore.open(
            RaftStoreConfig.builder()
                .clusterName("moving")
                .electionTimeout(Duration.ofSeconds(1))
                .self("d", all.get(3))
                .discover(Discovery.of(all.get(1)))
                .dataDirectory(root.resolve("d"))
                .build());
    stores.add(joining);
    stores.get(0).cluster().membership().add(MemberId.of("d"), all.get(3), LONG);

    awaitTable(all);
    assertThat(joining.kv().get("k", o -> o.timeout(LONG)).utf8()).isEqualTo("1");
  }

  private void writeWithoutFirstMember(List<String> before, List<String> after) {
    openAll(before);
    write(stores.get(0), "1");
    awaitTable(before);
    closeAll();
    stores.add(open(1, after));
    stores.add(open(2, after));
    write(stores.get(0), "2");
    Simulation.current().sleep(Duration.ofSeconds(10)); // The others now call it only rarely.
  }

  private void assertOpensUpToDate(RaftStoreConfig.Builder config) {
    ReplicatedStore returned = RaftStore.open(config.build());
    stores.add(returned);
    assertThat(returned.kv().get("k", o -> o.serializable()).utf8()).isEqualTo("2");
  }
}
