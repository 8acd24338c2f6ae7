package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.PutResult;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Puts files into the store, several at a time. */
final class TreeImport {
  private static final int IN_FLIGHT_MAX = 16;

  private final ReplicatedStore store;
  private final Skipped skipped;
  private final Deque<Pending> inFlight = new ArrayDeque<>();
  private final List<ImportedFile> imported = new ArrayList<>();
  private long bytes;

  TreeImport(ReplicatedStore store, Skipped skipped) {
    this.store = store;
    this.skipped = skipped;
  }

  private record Pending(SourceFile file, Bytes content, CompletableFuture<PutResult> answer) {}

  /** Imports {@code files}; those that cannot be read are counted as skipped. */
  void importAll(Collection<SourceFile> files) {
    for (SourceFile file : files) {
      try {
        begin(file, Bytes.of(Files.readAllBytes(file.path())));
      } catch (IOException e) {
        skipped.add(Skipped.Reason.UNREADABLE);
      }
      if (inFlight.size() == IN_FLIGHT_MAX) {
        finish(inFlight.remove());
      }
    }
    inFlight.forEach(this::finish);
    inFlight.clear();
  }

  /** What was imported and acknowledged. */
  List<ImportedFile> imported() {
    return List.copyOf(imported);
  }

  /** The total size of the imported files, in bytes. */
  long bytes() {
    return bytes;
  }

  private void begin(SourceFile file, Bytes content) {
    inFlight.add(new Pending(file, content, store.async().kv().put(file.key(), content, o -> o)));
  }

  private void finish(Pending one) {
    try {
      one.answer().join();
    } catch (CompletionException e) {
      // A put with an unknown outcome could still be applied, and overwrite a later edit.
      Bytes key = one.file().key();
      NotSoException.unless(
          e.getCause() instanceof UnavailableException,
          "cannot import " + key + ": " + e.getCause());
      Waits.untilAccepted("the import of " + key, () -> store.kv().put(key, one.content()));
    }
    imported.add(ImportedFile.of(one.file(), one.content()));
    bytes += one.content().length();
  }
}
