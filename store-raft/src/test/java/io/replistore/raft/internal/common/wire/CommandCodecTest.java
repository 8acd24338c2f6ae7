package io.replistore.raft.internal.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.Sort;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandCodecTest {
  /** The bytes in the logs of all releases: changing them changes the format. */
  @Test
  void encode_knownCommands_matchesTheFormatBytes() {
    assertThat(hex(new Command.Put((Op.Put) Op.put("a/b", "v1"), 5)))
        .isEqualTo("91919323612f62549222763190e046e546");
    assertThat(
            hex(
                new Command.Put(
                    new Op.Put(
                        Bytes.utf8("k"),
                        null,
                        PutOptions.DEFAULT.lease(LeaseId.of(0x1234_5678_9abcL)).withPrevious()),
                    0)))
        .isEqualTo("919191216b46914c0000123456789abc54e046");
    assertThat(
            hex(
                new Command.Delete(
                    new Op.Delete(KeyRange.prefix("/x/"), DeleteOptions.DEFAULT.withPrevious()),
                    7)))
        .isEqualTo("919293232f782f5493232f783054e746");
    assertThat(hex(new Command.Compact(1_000_000))).isEqualTo("919477000f424046");
    assertThat(hex(new Command.LeaseGrant(LeaseId.of(7), 1_500, 5))).isEqualTo("9195e7fddce546");
    assertThat(hex(new Command.LeaseRevoke(LeaseId.of(-7)))).isEqualTo("9196d99121004646");
    assertThat(hex(new Command.LeaseRevoke(LeaseId.of(-7), KeyRange.prefix("/x/"))))
        .isEqualTo("9196d993232f782f5493232f783046");
    assertThat(hex(new Command.LeaseExpire(List.of(granted(1, 3), granted(2, 4)))))
        .isEqualTo("919792e1e3e2e446");
    assertThat(
            hex(new Command.LeaseCheckpoint(List.of(new Command.Remaining(granted(1, 3), 60_000)))))
        .isEqualTo("919891e1e33cea6046");
    assertThat(hex(new Command.Txn(lock(), 7, 5)))
        .isEqualTo(
            "9193929197272f6c6f636b2f785498282f6c6f636b2f78009090e09291216254922262009391217a929197272f6c6f636b2f785492226d6590e04694909193912100464690919297272f6c6f636b2f785498282f6c6f636b2f7800e39046eadfdfdfdf91e7e546");
  }

  @Test
  void encode_requestId_matchesTheFormatBytes() {
    RequestId requestId = new RequestId(0xfedc_ba98_7654_3210L, 5, 1_000_000);
    byte[] bytes =
        CommandCodec.encode(new CommandCodec.Proposed(new Command.Compact(0), requestId));

    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo("9194e0" + "54" + "4cfedcba9876543210" + "e5" + "77000f4240");
  }

  @Test
  void encode_bootstrap_matchesTheFormatBytes() {
    List<MemberEntry> members = List.of(new MemberEntry(MemberId.of("a"), "h:1", true));

    // Older releases read only the first form.
    assertThat(hex(new Command.BeginMemberChange(7, new MemberChange.Bootstrap(members))))
        .isEqualTo("9199e7" + "91" + "91016103683a3154" + "46");
    assertThat(hex(new Command.BeginMemberChange(7, new MemberChange.Bootstrap(members, 5))))
        .isEqualTo("9199e7" + "96e5" + "91016103683a3154" + "46");
  }

  @ParameterizedTest
  @ValueSource(strings = {"9294e046", "91bf94e046"})
  void decodeEntry_ofANewerRelease_reportsIt(String hex) {
    assertThatThrownBy(() -> CommandCodec.decodeEntry(HexFormat.of().parseHex(hex)))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("newer release");
  }

  @Test
  void join_severalCommands_matchesTheFormatBytes() {
    byte[] first = CommandCodec.encode(proposed(0, new RequestId(1, 2, 3)));
    byte[] second = CommandCodec.encode(proposed(4, new RequestId(5, 6, 7)));

    assertThat(
            HexFormat.of()
                .formatHex(CommandCodec.join(List.of(first, second), OptionalLong.empty())))
        .isEqualTo("919b92" + "94e054e1e2e3" + "94e454e5e6e7");
    assertThat(CommandCodec.join(List.of(first), OptionalLong.empty())).isSameAs(first);
  }

  private static CommandCodec.Proposed proposed(long revision, RequestId requestId) {
    return new CommandCodec.Proposed(new Command.Compact(revision), requestId);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void decodeEntry_joined_returnsAllCommands(long seed) {
    RandomValues values = new RandomValues(seed);
    for (int i = 0; i < 200; i++) {
      List<CommandCodec.Proposed> commands = new ArrayList<>();
      for (int count = 1 + i % 130; count > 0; count--) {
        commands.add(new CommandCodec.Proposed(values.command(), new RequestId(i, count, seed)));
      }
      OptionalLong time =
          commands.size() % 2 == 0 ? OptionalLong.empty() : OptionalLong.of(seed >>> 1);
      byte[] entry = CommandCodec.join(commands.stream().map(CommandCodec::encode).toList(), time);

      assertThat(CommandCodec.decodeEntry(entry))
          .as("seed %d", seed)
          .isEqualTo(new CommandCodec.Entry(commands, time));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // No request ID, fewer commands than declared, one more, and a nested batch.
        "919b9194e046",
        "919b9294e054e1e2e3",
        "919b9194e054e1e2e394e454e5e6e7",
        "919b919b9194e054e1e2e3",
      })
  void decodeEntry_invalid_isRejected(String hex) {
    assertThatThrownBy(() -> CommandCodec.decodeEntry(HexFormat.of().parseHex(hex)))
        .isInstanceOf(MalformedMessageException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // A negative sequence number, a negative index, a missing number, and a missing presence
        // flag.
        "9194e054e1dfe5",
        "9194e054e1e5df",
        "9194e054e1e5",
        "9194e054e1e50161",
        "9194e0",
        "9194e00161",
        "9194e0e1",
      })
  void decode_invalidRequestId_isRejected(String hex) {
    assertThatThrownBy(() -> CommandCodec.decode(HexFormat.of().parseHex(hex)))
        .isInstanceOf(MalformedMessageException.class);
  }

  private static Command.GrantedLease granted(long id, long index) {
    return new Command.GrantedLease(LeaseId.of(id), index);
  }

  private static TxnRequest lock() {
    return TxnRequest.when(
            Compare.version("/lock/x").isEqualTo(0), Compare.value("b").isNotEqualTo("z"))
        .then(
            Op.put("/lock/x", "me"),
            Op.nested(TxnRequest.when().then(Op.delete(KeyRange.all(), o -> o))))
        .orElse(
            Op.range(
                KeyRange.single("/lock/x"),
                o -> o.atRevision(Revision.of(3)).limit(10).keysOnly()));
  }

  private static String hex(Command command) {
    return HexFormat.of().formatHex(CommandCodec.encode(command));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void decode_encoded_roundTrips(long seed) {
    RandomValues values = new RandomValues(seed);
    for (int i = 0; i < 2_000; i++) {
      CommandCodec.Proposed proposed = values.proposed();
      assertThat(CommandCodec.decode(CommandCodec.encode(proposed)))
          .as("seed %d command %d", seed, i)
          .isEqualTo(proposed);
    }
  }

  @Test
  void decode_longValue_roundTrips() {
    byte[] value = new byte[1_536 * 1024];
    new Random(4).nextBytes(value);
    Command command = new Command.Put((Op.Put) Op.put(Bytes.utf8("k"), Bytes.of(value), o -> o), 0);

    assertThat(CommandCodec.decode(CommandCodec.encode(command)).command()).isEqualTo(command);
  }

  @Test
  void decode_timeoutsInOptions_areOmitted() {
    Op.Put put = (Op.Put) Op.put("k", "v", o -> o.timeout(Duration.ofSeconds(1)));

    assertThat(CommandCodec.decode(CommandCodec.encode(new Command.Put(put, 0))).command())
        .isEqualTo(new Command.Put((Op.Put) Op.put("k", "v"), 0));
  }

  @Test
  void decode_trailingByte_isRejected() {
    byte[] bytes = CommandCodec.encode(new Command.Compact(5));

    assertThatThrownBy(() -> CommandCodec.decode(Arrays.copyOf(bytes, bytes.length + 1)))
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void decode_truncated_isRejected() {
    RandomValues values = new RandomValues(5);
    for (int i = 0; i < 200; i++) {
      byte[] bytes = CommandCodec.encode(values.proposed());
      for (int length = 0; length < Math.min(bytes.length, 400); length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        assertThatThrownBy(() -> CommandCodec.decode(cut))
            .isInstanceOf(MalformedMessageException.class);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void decode_mutated_isACommandOrRejected(long seed) {
    RandomValues values = new RandomValues(seed);
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = CommandCodec.encode(values.proposed());
      Mutations.mutate(bytes, random);
      assertDecodesOrRejects(bytes, "seed " + seed + " command " + i);
    }
  }

  @Test
  void decode_randomBytes_isACommandOrRejected() {
    Random random = new Random(6);
    for (int i = 0; i < 50_000; i++) {
      byte[] bytes = new byte[random.nextInt(100)];
      random.nextBytes(bytes);
      if (bytes.length > 2) {
        bytes[0] = (byte) 0x91;
        bytes[1] = (byte) (0x91 + random.nextInt(8));
      }
      assertDecodesOrRejects(bytes, "noise " + i);
    }
  }

  private static void assertDecodesOrRejects(byte[] bytes, String what) {
    try {
      assertThat(CommandCodec.decode(bytes)).isNotNull();
    } catch (MalformedMessageException e) {
      assertThat(e).as(what).hasMessageStartingWith("malformed");
    } catch (RuntimeException | Error e) {
      throw new AssertionError(what + ": " + HexFormat.of().formatHex(bytes), e);
    }
  }

  /** A request with an unknown sort target crashes etcd 3.5.30. */
  @Test
  void decode_unknownSortTarget_isRejected() {
    Command command =
        new Command.Txn(
            TxnRequest.when()
                .then(
                    Op.put("k", "v"),
                    Op.range(KeyRange.all(), o -> o.sort(Sort.descending(Sort.Target.VALUE)))),
            1,
            0);
    byte[] bytes = CommandCodec.encode(command);
    int target = indexOfSortTarget(bytes);

    for (int unknown = 5; unknown < 0x30; unknown++) {
      bytes[target] = (byte) (0x90 + unknown);
      assertThatThrownBy(() -> CommandCodec.decode(bytes))
          .isInstanceOf(MalformedMessageException.class)
          .hasMessageContaining("sort target");
    }
    bytes[target] = (byte) 0x8f;
    assertThatThrownBy(() -> CommandCodec.decode(bytes))
        .isInstanceOf(MalformedMessageException.class);
    bytes[target] = (byte) 0x94;
    assertThat(CommandCodec.decode(bytes).command()).isEqualTo(command);
  }

  /** It is the only byte that differs between two targets. */
  private static int indexOfSortTarget(byte[] byValue) {
    byte[] byKey =
        CommandCodec.encode(
            new Command.Txn(
                TxnRequest.when()
                    .then(
                        Op.put("k", "v"),
                        Op.range(KeyRange.all(), o -> o.sort(Sort.descending(Sort.Target.KEY)))),
                1,
                0));
    return Arrays.mismatch(byValue, byKey);
  }

  @Test
  void decode_objectInPlaceOfANumber_isRejectedWithoutInstantiation() {
    // C, class name, one field "x"; o-0; 1: as Hessian writes an object.
    byte[] name = "java.util.concurrent.atomic.AtomicLong".getBytes();
    byte[] bytes = new byte[3 + name.length + 5];
    bytes[0] = 'C';
    bytes[1] = 0x30;
    bytes[2] = (byte) name.length;
    System.arraycopy(name, 0, bytes, 3, name.length);
    byte[] rest = {(byte) 0x91, 0x01, 'x', 0x60, (byte) 0x91};
    System.arraycopy(rest, 0, bytes, 3 + name.length, rest.length);

    assertThatThrownBy(() -> CommandCodec.decode(bytes))
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void decode_objectDefinitionWithBillionsOfFields_allocatesNoMemory() {
    // Found by mutation: Hessian parsed the definition to build its error message.
    byte[] bytes = HexFormat.of().parseHex("919549f7cc9ae24fd210454c0000001469d711ee");

    assertThatThrownBy(() -> CommandCodec.decode(bytes))
        .isInstanceOf(MalformedMessageException.class);
  }

  @Test
  void encode_tooDeep_isRejected() {
    TxnRequest request = TxnRequest.when().then(Op.put("k", "v"));
    for (int i = 0; i < OpCodec.DEPTH_MAX - 1; i++) {
      request = TxnRequest.when().then(Op.nested(request));
    }
    Command deepest = new Command.Txn(request, 1, 0);
    assertThat(CommandCodec.decode(CommandCodec.encode(deepest)).command()).isEqualTo(deepest);

    Command tooDeep = new Command.Txn(TxnRequest.when().then(Op.nested(request)), 1, 0);
    assertThatThrownBy(() -> CommandCodec.encode(tooDeep))
        .isInstanceOf(LimitExceededException.class);
  }
}
