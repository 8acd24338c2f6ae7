package io.replistore.examples.demo;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.Watcher;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The steps of the demo, in order. */
public final class Tour {
  private static final String PREFIX = "/files/";

  private final DemoCluster cluster;
  private final Narrator narrator;

  private Tour(DemoCluster cluster, Narrator narrator) {
    this.cluster = cluster;
    this.narrator = narrator;
  }

  /** Runs the demo with {@code folders} as data. Returns 0 if all checks passed, otherwise 1. */
  public static int run(Collection<Path> folders, PrintStream out) {
    Narrator narrator = new Narrator(out);
    long begin = System.nanoTime();
    try {
      tour(folders, narrator);
      String time = Narrator.time(System.nanoTime() - begin);
      narrator.say("All checks passed in " + time + ".");
      return 0;
    } catch (NotSoException e) {
      narrator.say("FAILED: " + e.getMessage());
    } catch (RuntimeException e) {
      narrator.say("FAILED: " + e);
    }
    return 1;
  }

  private static void tour(Collection<Path> folders, Narrator narrator) {
    long closing;
    Path data;
    try (TempFolder folder = new TempFolder();
        DemoCluster cluster = new DemoCluster(folder.path());
        OnInterrupt hook = new OnInterrupt(() -> cleanUp(cluster, folder))) {
      data = folder.path();
      narrator.say("Three members on loopback, data in " + data);
      new Tour(cluster, narrator).show(folders);
      closing = System.nanoTime();
    }
    NotSoException.unless(!Files.exists(data), "the temporary directory was not deleted");
    narrator.tell(
        "close", System.nanoTime() - closing, "members closed, temporary directory deleted");
  }

  private static void cleanUp(DemoCluster cluster, TempFolder folder) {
    cluster.close();
    folder.close();
  }

  private void show(Collection<Path> folders) {
    start();
    List<ImportedFile> imported = importFiles(folders);
    NotSoException.unless(!imported.isEmpty(), "there was no file to import");
    ReplicatedStore member = cluster.all().getFirst();
    new Reads(member, narrator).show(PREFIX, imported);
    showChanges(imported.getFirst());
    Map<String, Fate> fates = new LeaderLoss(cluster, narrator).show();
    new Instances(cluster, narrator).show();
    compareAll(imported, fates);
  }

  private void start() {
    long begin = System.nanoTime();
    cluster.startAll();
    long nanos = System.nanoTime() - begin;
    narrator.tell(
        "start",
        nanos,
        "members a, b and c are up; %s is the leader",
        DemoCluster.nameOf(cluster.leader()));
  }

  private List<ImportedFile> importFiles(Collection<Path> folders) {
    Skipped skipped = new Skipped();
    List<SourceFile> files = FileTree.scan(PREFIX, folders, skipped);
    TreeImport treeImport = new TreeImport(cluster.all().getFirst(), skipped);
    long begin = System.nanoTime();
    treeImport.importAll(files);
    long nanos = System.nanoTime() - begin;
    List<ImportedFile> imported = treeImport.imported();
    narrator.tell(
        "import",
        nanos,
        "%,d files with %,d bytes, from %s; %s",
        imported.size(),
        treeImport.bytes(),
        folders.stream().map(Path::toString).collect(Collectors.joining(" and ")),
        skipped);
    return imported;
  }

  /** Writes through the leader, and watches on a follower. */
  private void showChanges(ImportedFile file) {
    ReplicatedStore leader = cluster.leader();
    ReplicatedStore follower = cluster.allBut(leader).getFirst();
    Revision before = leader.kv().get(file.key()).revision();
    EventLog log = new EventLog();
    try (Watcher watcher =
        follower.watch().watch(KeyRange.all(), o -> o.from(before.next()), log)) {
      Edits edits = new Edits(leader, narrator);
      edits.show(file, before);
      List<Change> made = new ArrayList<>(edits.changes());
      watched(follower, log, made);
      made.addAll(new Expiry(leader, narrator).show(log));
      List<Event> all = log.awaitRevision(made.getLast().revision());
      NotSoException.unless(Change.of(all).equals(made), "the watcher received unexpected events");
    }
  }

  private void watched(ReplicatedStore follower, EventLog log, List<Change> made) {
    Revision last = made.getLast().revision();
    Timed<List<Event>> seen = Timed.of(() -> log.awaitRevision(last));
    NotSoException.unless(
        Change.of(seen.value()).equals(made), "the watcher received unexpected events");
    narrator.tell(
        "watch",
        seen.nanos(),
        "a watcher on %s saw these %d changes, in order",
        DemoCluster.nameOf(follower),
        made.size());
  }

  private void compareAll(List<ImportedFile> imported, Map<String, Fate> fates) {
    Revision newest = cluster.leader().kv().get(Writer.PREFIX).revision();
    for (ReplicatedStore member : cluster.all()) {
      FinalCheck check = new FinalCheck(member, newest);
      long begin = System.nanoTime();
      check.compareFiles(PREFIX, imported);
      check.compareWrites(fates);
      narrator.tell(
          "compare",
          System.nanoTime() - begin,
          "%s holds all %,d files with %,d bytes, as on disk%s, and all %,d acknowledged writes",
          DemoCluster.nameOf(member),
          check.files(),
          check.bytes(),
          check.changedOnDisk() == 0 ? "" : " (" + check.changedOnDisk() + " as imported)",
          check.acknowledged());
    }
    long unknown = fates.values().stream().filter(f -> f == Fate.INDETERMINATE).count();
    narrator.say("  Writes with an unknown outcome: " + unknown);
  }
}
