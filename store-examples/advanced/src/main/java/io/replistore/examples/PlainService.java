package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.kv.Op;
import io.replistore.core.BackupFolder;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;

/** A member with a nightly job, live flags, backups, probes, metrics and the console. */
record PlainService(ReplicatedStore store, EtcdGateway gateway, ScheduledJob job) {
  public static void main(String[] args) throws InterruptedException {
    var config = RaftStoreConfig.builder().settings(Path.of(args[0]), System.getenv()).build();
    PlainService service = start(config, Path.of(args[1]), args[2], args[3]);
    Runtime.getRuntime().addShutdownHook(new Thread(service::stop));
    Thread.currentThread().join(); // or run your web server
  }

  static PlainService start(RaftStoreConfig config, Path backups, String admin, String probes) {
    ReplicatedStore store = RaftStore.open(config);
    var ports = GatewayConfig.builder().listen(admin).listenForMetrics(probes, false);
    var gateway = EtcdGateway.open(store, ports.consoleOperations().consoleConfigChanges().build());
    store.maintenance().scheduleBackups(new BackupFolder(backups), o -> o.keepLast(48));
    store.cluster().awaitReady(Duration.ofDays(1)); // the probes respond meanwhile
    var dryRun = store.coordination().config("/flags/", flags -> flags.flag("dry-run", false));
    JobHandler settle =
        run -> {
          Op result = Op.put("/settled/" + run.dueTime(), dryRun.value() ? "dry run" : "done");
          store.txn().when(run.guard()).then(result).commit();
        };
    Schedule nightly = Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC);
    Duration catchUp = Duration.ofHours(6);
    var job = store.coordination().schedule("settle", nightly, settle, o -> o.catchUp(catchUp));
    return new PlainService(store, gateway, job);
  }

  void stop() {
    job.close();
    gateway.close();
    store.close();
  }
}
