package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.backup.BackupName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** All members lose their disks, and restore the newest scheduled backup by themselves. */
record Disaster(Fleet fleet, Operator operator, Timeline timeline, Duration backupInterval) {
  private static final int ORDERS_CHECKED = 100;

  void run(Map<String, Instant> accepted, Verdict verdict) throws IOException {
    timeline.log("losing all disks");
    fleet.loseAllDisks();
    Instant lost = Instant.now();
    Instant backup = newestBackup();
    if (backup.plus(backupInterval.multipliedBy(3)).isBefore(lost)) {
      verdict.fail("the newest backup is over 3 intervals old", timeline.at(backup));
    }
    fleet.restore();
    Duration outage = Duration.between(lost, Instant.now());

    List<String> saved =
        accepted.entrySet().stream()
            .filter(order -> order.getValue().isBefore(backup))
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .limit(ORDERS_CHECKED)
            .map(Map.Entry::getKey)
            .toList();
    assertThat(saved).as("orders before the backup").hasSize(ORDERS_CHECKED);
    for (String id : saved) {
      place(fleet.any(), id, 200);
    }
    assertThat(operator.flagHistory()).as("versions of the flags").hasSizeGreaterThan(1);
    checkNewWork(lost);
    verdict.report(
        "restore: ready after %d s, from a backup that was %d s old"
            .formatted(outage.toSeconds(), Duration.between(backup, lost).toSeconds()));
  }

  private void checkNewWork(Instant lost) {
    List<String> orders = new ArrayList<>();
    for (Instance instance : fleet.inService()) {
      String id = "restored-" + instance.name;
      place(instance, id, 201);
      orders.add(id);
    }
    Timeline.eventually(
        "shipments and settlements resume",
        () -> {
          Ledger ledger = Ledger.read(fleet.ledger());
          return ledger.shipped().keySet().containsAll(orders)
              && ledger.settled().keySet().stream().map(Instant::parse).anyMatch(lost::isBefore);
        });
  }

  private static void place(Instance instance, String id, int status) {
    assertThat(Http.PLAIN.send("PUT", instance.url("/orders/" + id + "?amount=1"), ""))
        .as("%s on %s after the restore", id, instance.name)
        .isEqualTo(new Http.Response(status, ""));
  }

  private Instant newestBackup() throws IOException {
    try (Stream<Path> files = Files.list(fleet.backups())) {
      return files
          .flatMap(file -> BackupName.parse(file.getFileName().toString()).stream())
          .map(BackupName::time)
          .max(Comparator.naturalOrder())
          .orElseThrow();
    }
  }
}
