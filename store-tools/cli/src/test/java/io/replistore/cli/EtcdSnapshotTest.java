package io.replistore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.StoreLimits;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import io.replistore.core.Backup;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.backup.format.BackupWriter;
import io.replistore.core.internal.store.backup.format.FileHeader;
import io.replistore.core.internal.store.backup.format.KeyVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads and writes etcd snapshots. The resources were written by etcd 3.4.16 and 3.5.30, with
 * authentication enabled for the users root, app and cert.
 */
class EtcdSnapshotTest {
  private static final String CONTENTS =
      "23 keys at revision 27\n2 leases, 3 users, 1 roles; authentication enabled\n";

  @TempDir Path root;

  private Path resource(String name) throws IOException {
    try (InputStream in =
        new GZIPInputStream(getClass().getResourceAsStream("/etcd/" + name + ".db.gz"))) {
      return Files.write(root.resolve(name), in.readAllBytes());
    }
  }

  private Path backupOf(Path snapshot) {
    Path backup = Path.of(snapshot + ".backup");
    EtcdImport.forRestore(snapshot, backup, StoreLimits.DEFAULT);
    return backup;
  }

  private static List<KeyValue> entries(Path backup) {
    try (Stream<KeyValue> entries = Backup.open(backup).entries(KeyRange.all())) {
      return entries.toList();
    }
  }

  private CommandRun restore(Path snapshot) {
    return CommandRun.of(
        "restore", snapshot, root.resolve("data"), "--self", "a", "--peers", "a=127.0.0.1:1");
  }

  /** A snapshot with these keys, and with other buckets as in {@code more}. */
  private Path snapshot(List<KeyVersion> versions, Map<String, Map<Bytes, Bytes>> more)
      throws IOException {
    Map<String, Map<Bytes, Bytes>> buckets = new HashMap<>(more);
    EtcdSchema.DATA_BUCKETS.forEach(name -> buckets.putIfAbsent(name, new HashMap<>()));
    for (KeyVersion one : versions) {
      buckets.get("key").put(EtcdSchema.revision(one.mod(), one.sub()), EtcdSchema.encode(one));
    }
    Path file = root.resolve("written.db");
    try (BoltWriter database = new BoltWriter();
        OutputStream out = Files.newOutputStream(file)) {
      buckets.forEach(database::bucket);
      database.writeSnapshot(out);
    }
    return file;
  }

  private static KeyVersion put(Bytes key, long revision, long lease, Bytes value) {
    return new KeyVersion(key, revision, 0, false, revision, 1, lease, value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot-3.4", "snapshot-3.5", "member-3.5"})
  void fileOfEtcd_isVerifiedAndInspected(String name) throws IOException {
    Path file = resource(name);

    CommandRun verified = CommandRun.of("verify", file);
    assertThat(verified.status()).isZero();
    assertThat(verified.out()).contains(CONTENTS, "history is not migrated: 3 older");
    assertThat(verified.out().contains("has no checksum")).isEqualTo(name.startsWith("member"));
    assertThat(CommandRun.of("inspect", file).out()).contains(CONTENTS);
    assertThat(CommandRun.of("inspect", file, "--prefix", "/app/").out())
        .isEqualTo("/app/a\t2\n/app/leased\tl\n");
    assertThat(CommandRun.of("inspect", file, "/gone").status()).isEqualTo(1);

    Backup backup = Backup.open(backupOf(file));
    KeyValue rewritten = backup.get("/app/a").orElseThrow();
    assertThat(rewritten.createRevision().value()).isEqualTo(2);
    assertThat(rewritten.modRevision().value()).isEqualTo(3);
    assertThat(rewritten.version()).isEqualTo(2);
    assertThat(backup.get("/app/leased").orElseThrow().lease()).isNotEqualTo(rewritten.lease());
    assertThat(backup.get("/big").orElseThrow().valueUtf8()).isEqualTo("x".repeat(10_000));
  }

  @Test
  void sameData_givesTheSameBackup_soThatMembersFormOneCluster() throws IOException {
    assertThat(backupOf(resource("snapshot-3.5")))
        .hasSameBinaryContentAs(backupOf(resource("member-3.5")));
  }

  @Test
  void restoredDirectory_isExportedWithTheSameKeysAndUsers() throws IOException {
    Path original = resource("snapshot-3.5");
    Path exported = root.resolve("exported.db");
    assertThat(restore(original).out()).contains(CONTENTS, "restored 23 keys");
    assertThat(root.resolve("data/member")).as("keeps etcd out").isRegularFile();

    assertThat(CommandRun.of("export", root.resolve("data"), exported).out())
        .contains("23 keys", "2 leases, 3 users, 1 roles; authentication enabled")
        .doesNotContain("warning");

    List<KeyValue> before = entries(backupOf(original));
    List<KeyValue> after = entries(backupOf(exported));
    assertThat(after.subList(0, 23)).isEqualTo(before.subList(0, 23));
    assertThat(after.stream().map(KeyValue::value))
        .containsExactlyElementsOf(before.stream().map(KeyValue::value).toList());
  }

  @Test
  void export_continuesFarAboveTheBackup_andDependsOnlyOnIt() throws IOException {
    Path backup = backupOf(resource("snapshot-3.5"));
    Path file = root.resolve("exported.db");

    assertThat(CommandRun.of("export", backup, file).out()).contains("at revision 1000000027");

    assertThat(EtcdImport.verify(file).revision()).isEqualTo(1_000_000_027);
    CommandRun.of("export", backup, root.resolve("again.db"));
    assertThat(root.resolve("again.db")).hasSameBinaryContentAs(file);
  }

  @Test
  void exportAndRestore_ttlIsUnknown_keepTheKeyAndWarn() throws IOException {
    Path backup = root.resolve("backup");
    Path file = root.resolve("exported.db");
    List<KeyVersion> versions =
        List.of(
            put(Bytes.utf8("/data"), 2, 0, Bytes.empty()),
            put(Bytes.utf8("/lock"), 3, 0xab, Bytes.empty()));
    EtcdImport.forReading(snapshot(versions, Map.of()), backup);

    String warning = "1 keys whose TTL is not in the backup expire after 60 minutes";
    assertThat(CommandRun.of("export", backup, file).out()).contains(warning, "1 leases");
    assertThat(restore(backup).out()).contains(warning, "restored 2 keys");

    assertThat(CommandRun.of("inspect", file, "--all", "--keys-only").out())
        .isEqualTo("/data\n/lock\n");
  }

  @Test
  void export_ofANamespaceWithUsers_warnsThatEtcdIgnoresThem() throws IOException {
    Bytes state = Bytes.utf8("/shop/").concat(EtcdUsers.RESERVED).concat(Bytes.utf8("auth/state"));
    Path backup =
        backupOf(snapshot(List.of(put(state, 2, 0, Bytes.utf8("{\"enabled\":true}"))), Map.of()));
    Path file = root.resolve("exported.db");
    assertThat(CommandRun.of("export", backup, file).out())
        .contains("1 namespaces have their own users, which etcd does not enforce");
  }

  @Test
  void export_overAnExistingFile_isRejected() throws IOException {
    Path snapshot = resource("snapshot-3.5");
    byte[] before = Files.readAllBytes(snapshot);

    assertThat(CommandRun.of("export", backupOf(snapshot), snapshot).status()).isEqualTo(2);

    assertThat(snapshot).hasBinaryContent(before);
  }

  @Test
  void treeOfSeveralLevels_isReadBack() throws IOException {
    List<KeyVersion> versions = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      versions.add(put(Bytes.utf8("k" + (9999 - i)), 2 + i, 0, Bytes.utf8("v".repeat(i * 3))));
    }
    assertThat(entries(backupOf(snapshot(versions, Map.of()))))
        .containsExactlyElementsOf(
            versions.stream()
                .sorted(Comparator.comparing(KeyVersion::key))
                .map(KeyVersion::toKeyValue)
                .toList());
  }

  @Test
  void sorter_withManyRuns_keepsTheLastDataOfEachKey() {
    Random random = new Random(1);
    Map<Bytes, Bytes> expected = new TreeMap<>();
    List<Map.Entry<Bytes, Bytes>> sorted = new ArrayList<>();
    try (DiskSorter sorter = new DiskSorter(20_000)) {
      for (int i = 0; i < 5000; i++) {
        Bytes key = Bytes.utf8("k" + random.nextInt(1000));
        expected.put(key, Bytes.utf8("d".repeat(i % 100) + i));
        sorter.add(key, expected.get(key));
      }
      sorter.forEach((key, data) -> sorted.add(Map.entry(key, data)));
    }
    assertThat(sorted).containsExactlyElementsOf(expected.entrySet());
  }

  @Test
  void whatCannotBeRestored_isRejectedByName() throws IOException {
    Bytes slow = Bytes.utf8("slow");
    Bytes user = new Proto().add(1, slow).add(2, Bytes.utf8("$2a$15$" + "a".repeat(53))).encode();
    Bytes large = Bytes.of(new byte[StoreLimits.DEFAULT.valueBytesMax() + 1]);
    Path file =
        snapshot(
            List.of(
                put(EtcdUsers.RESERVED.concat(Bytes.utf8("auth/state")), 2, 0, Bytes.empty()),
                put(Bytes.utf8("/long" + "g".repeat(40_000)), 3, 0, Bytes.empty()),
                put(Bytes.utf8("/large"), 4, 0, large),
                put(Bytes.utf8("/orphan"), 5, 0xab, Bytes.empty())),
            Map.of("authUsers", Map.of(slow, user), "future", Map.of()));
    String[] reasons = {
      "which are reserved",
      "(40005 bytes) exceeds keyBytesMax",
      "key /large exceeds valueBytesMax",
      "key /orphan has the unknown lease ab",
      "user slow has no bcrypt hash with a cost of 4 to 14",
      "bucket future"
    };

    CommandRun restored = restore(file);

    assertThat(restored.status()).isEqualTo(2);
    assertThat(restored.errors()).contains(reasons);
    assertThat(root.resolve("data")).doesNotExist();
    assertThat(CommandRun.of("verify", file).out()).contains(reasons);
  }

  @Test
  void storageVersion_isAcceptedUpTo38() throws IOException {
    Bytes key = EtcdSchema.STORAGE_VERSION;
    Path known = snapshot(List.of(), Map.of("meta", Map.of(key, Bytes.utf8("3.8.0"))));
    assertThat(EtcdImport.verify(known).revision()).isEqualTo(1);
    assertInvalid(
        snapshot(List.of(), Map.of("meta", Map.of(key, Bytes.utf8("3.9.0")))), Problem.NEWER);
  }

  private Path snapshotWithEmptyRecord(long compacted) throws IOException {
    Map<Bytes, Bytes> bump = new HashMap<>(Map.of(EtcdSchema.revision(1000, 0), Bytes.empty()));
    return snapshot(
        List.of(put(Bytes.utf8("a"), 2, 0, Bytes.empty())),
        Map.of(
            "key", bump, "meta", Map.of(EtcdSchema.COMPACTING, EtcdSchema.revision(compacted, 0))));
  }

  @Test
  void bumpedRevision_isImported() throws IOException {
    assertThat(CommandRun.of("verify", snapshotWithEmptyRecord(1000)).out())
        .contains("valid etcd snapshot, 1 keys at revision 1000")
        .doesNotContain("warning");
  }

  @Test
  void emptyRecord_thatIsNotCompacted_isInvalid() throws IOException {
    assertInvalid(snapshotWithEmptyRecord(999), Problem.CHANGED);
  }

  private String imported(Path snapshot, String reservedKey) {
    Bytes key = EtcdUsers.RESERVED.concat(Bytes.utf8(reservedKey));
    return Backup.open(backupOf(snapshot)).get(key).orElseThrow().valueUtf8();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\0", "z"})
  void permissionWithAnEmptyKey_isOmitted(String end) throws IOException {
    Bytes name = Bytes.utf8("shop");
    Bytes permission = new Proto().add(1, 2).add(3, Bytes.utf8(end)).encode();
    Bytes role = new Proto().add(1, name).add(2, permission).encode();
    Path file = snapshot(List.of(), Map.of("authRoles", Map.of(name, role)));

    assertThat(imported(file, "auth/role/shop")).isEqualTo("{\"permissions\":[]}");
    assertThat(CommandRun.of("verify", file).out()).contains("role shop has a permission with");
  }

  @Test
  void grantedRoleThatIsNotUtf8_doesNotBecomeAnotherRole() throws IOException {
    Bytes name = Bytes.utf8("anna");
    Bytes user = new Proto().add(1, name).add(3, Bytes.of((byte) 0xff)).encode();
    Path file = snapshot(List.of(), Map.of("authUsers", Map.of(name, user)));

    assertThat(imported(file, "auth/user/anna")).contains("\"roles\":[]");
  }

  @Test
  @NeedsProcesses
  @DisabledOnOs(OS.WINDOWS)
  void valueLargerThanTheHeap_isReportedByName() throws Exception {
    Bytes huge = Bytes.of(new byte[32 << 20]);
    snapshot(List.of(put(Bytes.utf8("/huge"), 2, 0, huge)), Map.of());
    String cli = "\"$JAVA\" -Xmx24m -XX:TieredStopAtLevel=1 " + Replistore.class.getName();

    assertThat(CommandRun.ofShell(root, cli + " verify written.db").out())
        .contains("key /huge exceeds valueBytesMax (33554432 > ");
    CommandRun printed = CommandRun.ofShell(root, cli + " inspect written.db /huge");
    assertThat(printed.status()).isEqualTo(2);
    assertThat(printed.errors()).contains("out of memory", "-Xmx").hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "etcd/member", "etcd/member/snap/new"})
  void restore_intoTheDataOfEtcd_writesNothing(String target) throws IOException {
    Path snapshot = resource("snapshot-3.5");
    Files.createDirectories(root.resolve("etcd/member/snap"));

    for (Path file : List.of(snapshot, backupOf(snapshot))) {
      CommandRun run =
          CommandRun.of("restore", file, root.resolve(target), "--self=a", "--peers=a=127.0.0.1:1");
      assertThat(run.status()).isEqualTo(2);
      assertThat(run.errors()).contains("contains etcd data; nothing was written");
    }
    try (Stream<Path> files = Files.walk(root.resolve("etcd"))) {
      assertThat(files).hasSize(3);
    }
  }

  @Test
  void restore_besideAnEmptyMemberDirectory_writesNothing() throws IOException {
    Path member = Files.createDirectories(root.resolve("data/member"));

    assertThat(restore(resource("snapshot-3.5")).errors()).contains("nothing was written");

    assertThat(root.resolve("data")).isDirectoryNotContaining(file -> !file.equals(member));
  }

  private static void assertInvalid(Path file, Problem problem) {
    assertThatThrownBy(() -> EtcdImport.verify(file))
        .isInstanceOfSatisfying(
            InvalidBackupException.class, e -> assertThat(e.problem()).isEqualTo(problem));
    assertThat(CommandRun.of("verify", file).status()).isEqualTo(1);
  }

  @Test
  void truncatedOrChangedSnapshot_isInvalid() throws IOException {
    Path file = resource("snapshot-3.5");
    byte[] whole = Files.readAllBytes(file);
    for (int length : new int[] {20, 4096, 8192, whole.length - 4096 - 32, whole.length - 1}) {
      assertInvalid(Files.write(file, Arrays.copyOf(whole, length)), Problem.CUT_OFF);
    }
    for (int at : new int[] {30, 4096 + 64, whole.length / 2, whole.length - 1}) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      assertInvalid(Files.write(file, changed), Problem.CHANGED);
    }
  }

  /** Without the digest, only the reader's own checks stand between damage and a crash. */
  @Test
  void randomDamage_isReportedAsInvalid_orGivesAValidBackup() throws IOException {
    Path file = resource("snapshot-3.5");
    Path backup = root.resolve("backup");
    byte[] whole = Files.readAllBytes(file);
    int invalid = 0;
    for (int seed = 0; seed < Integer.getInteger("replistore.seeds", 150); seed++) {
      Random random = new Random(seed);
      byte[] damaged = Arrays.copyOf(whole, whole.length - Bolt.DIGEST_BYTES);
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        // Headers and elements are at the start of a page.
        int page = 2 + random.nextInt(damaged.length / 4096 - 2);
        damaged[page * 4096 + random.nextInt(16 << random.nextInt(8))] = (byte) random.nextInt();
      }
      try {
        EtcdImport.forReading(Files.write(file, damaged), backup);
      } catch (InvalidBackupException e) {
        invalid++;
        continue;
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
      assertThat(entries(backup).stream().map(KeyValue::key)).as("seed %d", seed).isSorted();
    }
    assertThat(invalid).isPositive();
  }

  /** A backup with authentication enabled, in which {@code name} has a PBKDF2 password. */
  private Path backupWithNewPassword(String name) throws IOException {
    Path imported = backupOf(resource("snapshot-3.5"));
    BackupHeader header = Backup.open(imported).header();
    TreeMap<Bytes, Bytes> keys = new TreeMap<>();
    entries(imported).forEach(entry -> keys.put(entry.key(), entry.value()));
    keys.headMap(EtcdUsers.RESERVED).clear();
    keys.put(
        EtcdUsers.RESERVED.concat(Bytes.utf8("auth/user/" + name)),
        Bytes.utf8(
            "{\"password\":\"pbkdf2-sha512:1:AA==:AA==\",\"since\":2,\"roles\":[\"root\"]}"));
    keys.put(EtcdUsers.RESERVED.concat(Bytes.utf8("other")), Bytes.empty());
    Path file = root.resolve("new.backup");
    try (OutputStream out = Files.newOutputStream(file)) {
      BackupWriter.writeReproducibly(
          FileHeader.of(header),
          blocks -> keys.forEach((key, value) -> blocks.add(put(key, 2, 0, value))),
          out);
    }
    return file;
  }

  @Test
  void export_ofANewPassword_warns_andKeepsAuthenticationEnabled() throws IOException {
    Path file = root.resolve("exported.db");
    assertThat(CommandRun.of("export", backupWithNewPassword("app"), file).out())
        .contains("PBKDF2 password of app", "1 reserved keys");
    assertThat(EtcdImport.verify(file).authEnabled()).isTrue();
    assertThat(new String(Files.readAllBytes(file), UTF_8)).doesNotContain("pbkdf2");
  }

  @Test
  void export_ofANewRootPassword_needsDisableAuth() throws IOException {
    Path backup = backupWithNewPassword("root");
    Path file = root.resolve("exported.db");
    assertThat(CommandRun.of("export", backup, file).errors()).contains("--disable-auth must");
    assertThat(file).doesNotExist();

    assertThat(CommandRun.of("export", backup, file, "--disable-auth").out())
        .contains("etcd will accept any client", "PBKDF2 password of root");
    assertThat(EtcdImport.verify(file).authEnabled()).isFalse();
  }
}
