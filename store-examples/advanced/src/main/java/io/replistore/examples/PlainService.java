package io.replistore.examples;

import io.replistore.api.KeyRange;
import io.replistore.raft.RaftService;
import java.nio.file.Path;

class PlainService {
  public static void main(String[] args) throws InterruptedException {
    try (RaftService service = RaftService.open(Path.of(args[0]), System.getenv())) {
      Runtime.getRuntime().addShutdownHook(new Thread(service::close));
      var store = service.store();
      var dryRun = store.coordination().config("/flags/", flags -> flags.flag("dry-run", false));
      dryRun.addListener(now -> System.out.println("dry run: " + now.value()));
      var instances = store.watch().view(KeyRange.prefix("/live/"));
      instances.addListener(update -> update.changes().forEach(System.out::println));
      String self = "/live/" + store.cluster().self();
      var live = store.coordination().ephemeralKey(self, "up", o -> o.replacing().retrying());
      service.closeFirst(live); // deletes the key at shutdown, while the store still works
      Thread.currentThread().join(); // or run your web server
    }
  }
}
