package io.replistore.examples;

import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.kv.Op;
import io.replistore.raft.RaftService;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;

class PlainService {
  public static void main(String[] args) throws InterruptedException {
    try (RaftService service = RaftService.open(Path.of(args[0]), System.getenv())) {
      Runtime.getRuntime().addShutdownHook(new Thread(service::close));
      var store = service.store();
      var dryRun = store.coordination().config("/flags/", flags -> flags.flag("dry-run", false));
      JobHandler settle =
          run -> store.txn().when(run.guard()).then(Op.put("/dry", "" + dryRun.value())).commit();
      Schedule nightly = Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC);
      Duration late = Duration.ofHours(6);
      var job = store.coordination().schedule("settle", nightly, settle, o -> o.catchUp(late));
      service.closeFirst(job); // lets a run finish at shutdown
      Thread.currentThread().join(); // or run your web server
    }
  }
}
