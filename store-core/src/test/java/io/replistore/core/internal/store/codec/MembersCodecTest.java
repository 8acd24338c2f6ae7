package io.replistore.core.internal.store.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTable.Pending;
import io.replistore.core.internal.store.members.MemberTable.Settled;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MembersCodecTest {
  private static final MemberTable TABLE =
      new MemberTable(
          List.of(
              new MemberEntry(MemberId.of("a"), "h:1", true),
              new MemberEntry(MemberId.of("b"), "x:7", false)),
          Set.of(MemberId.of("z"), MemberId.of("y")),
          Optional.of(new Pending(258, new MemberChange.Promote(MemberId.of("b")))),
          List.of(new Settled(1, true), new Settled(-1, false)));

  /** The bytes that all releases store: changing them changes the storage format. */
  @Test
  void encode_knownTable_matchesTheFormat() {
    assertThat(HexFormat.of().formatHex(MembersCodec.encode(TABLE)))
        .isEqualTo(
            "01"
                + "00000002"
                + "000161"
                + "0003683a31"
                + "01"
                + "000162"
                + "0003783a37"
                + "00"
                + "00000002"
                + "000179"
                + "00017a"
                + "02"
                + "0000000000000102"
                + "000162"
                + "00000002"
                + "0000000000000001"
                + "01"
                + "ffffffffffffffff"
                + "00");
  }

  @Test
  void encode_upgradedCluster_isOfVersion4() {
    MemberTable upgraded =
        MemberTable.EMPTY.begin(
            1, new MemberChange.Bootstrap(TABLE.members(), 7, ClusterVersion.V0_3));

    byte[] value = MembersCodec.encode(upgraded);

    assertThat(value[0]).isEqualTo((byte) 4);
    assertThat(MembersCodec.decode(value).version()).isEqualTo(ClusterVersion.V0_3);
  }

  @Test
  void encode_withClusterIdAndIncarnations_isOfVersion3() {
    MemberTable bootstrapped =
        new MemberTable(
            List.of(
                new MemberEntry(MemberId.of("a"), "h:1", true),
                new MemberEntry(MemberId.of("b"), "x:7", false, 0x1234, true)),
            TABLE.removed(),
            TABLE.pending(),
            TABLE.settled(),
            0x7c0e,
            Optional.of(MemberId.of("a")),
            List.of(new Incarnation(MemberId.of("b"), 1)),
            ClusterVersion.V0_2);
    String before = HexFormat.of().formatHex(MembersCodec.encode(TABLE));

    byte[] value = MembersCodec.encode(bootstrapped);
    assertThat(HexFormat.of().formatHex(value))
        .isEqualTo(
            "03"
                + before.substring(2)
                + "0000000000007c0e"
                + "00000001"
                + "00"
                + "00001234"
                + "01"
                + "00000001"
                + "000162"
                + "00000001"
                + "01"
                + "000161");
    assertThat(MembersCodec.decode(value)).isEqualTo(bootstrapped);
    value[0] = 7;
    assertThatThrownBy(() -> MembersCodec.decode(value))
        .isInstanceOf(UnsupportedFormatException.class);
  }

  @Test
  void decode_version2_hasNoIncarnations() {
    String before = HexFormat.of().formatHex(MembersCodec.encode(TABLE));

    MemberTable bootstrapped =
        MembersCodec.decode(
            HexFormat.of().parseHex("02" + before.substring(2) + "0000000000007c0e"));
    assertThat(bootstrapped.members()).isEqualTo(TABLE.members());
    assertThat(bootstrapped.clusterId()).isEqualTo(0x7c0e);
  }

  @Test
  void decode_encoded_roundTrips() {
    MemberId id = MemberId.of("n".repeat(64));
    String address = "h".repeat(253) + ":65534";
    for (MemberTable table :
        List.of(
            MemberTable.EMPTY,
            TABLE,
            MemberTable.EMPTY
                .begin(1, new MemberChange.Bootstrap(TABLE.members()))
                .settle(258, true)
                .begin(5, new MemberChange.Remove(MemberId.of("b"))),
            TABLE.settle(258, true).begin(5, new MemberChange.Demote(MemberId.of("b"))),
            TABLE.settle(258, true).begin(5, new MemberChange.Forget(MemberId.of("b"))),
            TABLE.settle(258, true).begin(5, new MemberChange.Renew(MemberId.of("b"), 77)),
            TABLE
                .settle(258, true)
                .begin(6, new MemberChange.Bootstrap(TABLE.members(), 0x7c0e))
                .begin(5, new MemberChange.AddLearner(id, address, 77)),
            new MemberTable(
                List.of(new MemberEntry(id, address, false)),
                Set.of(),
                Optional.of(new Pending(3, new MemberChange.AddLearner(id, address))),
                List.of()))) {
      assertThat(MembersCodec.decode(MembersCodec.encode(table))).isEqualTo(table);
    }
  }

  @Test
  void decode_anyWrongLength_isCorrupt() {
    byte[] value = MembersCodec.encode(TABLE);
    for (int length = 0; length <= value.length + 1; length++) {
      byte[] other = Arrays.copyOf(value, length);
      if (length != value.length) {
        assertThatThrownBy(() -> MembersCodec.decode(other))
            .as("length %d", length)
            .isInstanceOf(CorruptionException.class);
      }
    }
  }

  @Test
  void decode_anyByteChanged_returnsATableOrReportsCorruption() {
    byte[] value = MembersCodec.encode(TABLE);
    for (int i = 0; i < value.length; i++) {
      byte[] broken = value.clone();
      broken[i] ^= (byte) 0x80;
      try {
        assertThat(MembersCodec.decode(broken)).isNotEqualTo(TABLE);
      } catch (CorruptionException e) {
        assertThat(e).hasMessageContaining("member table");
      }
    }
  }
}
