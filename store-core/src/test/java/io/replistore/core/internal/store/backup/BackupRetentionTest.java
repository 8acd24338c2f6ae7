package io.replistore.core.internal.store.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupHeader;
import io.replistore.api.backup.BackupSchedule;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.backup.format.FileHeader;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupRetentionTest {
  /** The backups retained after one every 6 hours for {@code days} days, until {@code end}. */
  private static List<String> kept(Instant end, int days, BackupSchedule schedule) {
    List<ArchiveFile> files = new ArrayList<>();
    for (int i = days * 4; i >= 0; i--) {
      files.add(0, backup(end.minus(Duration.ofHours(6L * i)), 1000 - i));
      files.removeAll(BackupRetention.toDelete(files, schedule));
    }
    return files.stream().map(file -> file.name().text()).sorted().toList();
  }

  private static ArchiveFile backup(Instant time, long revision) {
    BackupHeader header =
        new BackupHeader(
            1,
            "orders",
            Optional.empty(),
            MemberId.of("a"),
            Revision.of(revision),
            Optional.empty(),
            0,
            time,
            "test");
    return new ArchiveFile(
        new BackupName("orders", time, true),
        FileHeader.of(header),
        BackupSource.of("unread", InputStream::nullInputStream));
  }

  @Test
  void toDelete_afterWeeks_keepsSomeOfEachAge() {
    BackupSchedule schedule = BackupSchedule.DEFAULT.keepLast(3).keepDaily(3).keepWeekly(3);

    assertThat(kept(Instant.parse("2026-12-23T12:00:00Z"), 60, schedule)) // a Wednesday
        .containsExactly(
            "orders-20261213T180000.000Z.backup", // the last one of a week
            "orders-20261220T180000.000Z.backup",
            "orders-20261221T180000.000Z.backup", // the last one of a day
            "orders-20261222T180000.000Z.backup",
            "orders-20261223T000000.000Z.backup",
            "orders-20261223T060000.000Z.backup",
            "orders-20261223T120000.000Z.backup");
  }

  @Test
  void toDelete_withoutOlderBackups_keepsTheLast() {
    BackupSchedule schedule = BackupSchedule.DEFAULT.keepLast(1).keepDaily(0).keepWeekly(0);

    assertThat(kept(Instant.parse("2026-12-23T12:00:00Z"), 9, schedule))
        .containsExactly("orders-20261223T120000.000Z.backup");
  }

  @Test
  void names_ofUnrelatedFiles_areIgnored() {
    assertThat(
            BackupName.of(
                "orders",
                List.of(
                    "orders-20261223T120000.000Z.backup",
                    "orders-eu-20261223T120000.000Z.backup",
                    "orders-20261323T120000.000Z.backup",
                    "orders-20261223T120000.000Z.backup.part",
                    "notes.txt")))
        .containsExactly(new BackupName("orders", Instant.parse("2026-12-23T12:00:00Z"), true));
  }
}
