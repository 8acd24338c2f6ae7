package io.replistore.cli;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The launcher's training run for the AOT cache: the common commands on a temporary backup. */
final class Training {
  private Training() {}

  /** Trains in the directory that the only argument names. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Files.createDirectories(Path.of(arguments[0]));
    String backup = directory.resolve("backup").toString();
    String member = directory.resolve("member").toString();
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("k", "v");
      store.maintenance().backup(Path.of(backup));
    }
    run("--help");
    run("verify", backup);
    run("inspect", backup, "--all", "--json");
    run("diff", backup, backup);
    run("export", backup, directory.resolve("snapshot").toString());
    // A restore only records the address.
    run("restore", backup, member, "--self", "a", "--peers", "a=127.0.0.1:1");
    run("inspect", member);
    run("backup", member, directory.resolve("copy").toString());
  }

  private static void run(String... command) {
    if (Replistore.run(System.out, System.err, command) != Replistore.DONE) {
      throw new IllegalStateException("the training command \"" + command[0] + "\" failed");
    }
  }
}
