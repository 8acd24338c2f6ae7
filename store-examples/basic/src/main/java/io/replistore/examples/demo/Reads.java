package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.RangeResult;
import java.util.ArrayList;
import java.util.List;

/** Shows a get, and a prefix that is read page by page. */
final class Reads {
  private static final int PAGE = 50;

  private final ReplicatedStore store;
  private final Narrator narrator;

  Reads(ReplicatedStore store, Narrator narrator) {
    this.store = store;
    this.narrator = narrator;
  }

  void show(String prefix, List<ImportedFile> imported) {
    get(imported.getFirst());
    pages(prefix, imported);
  }

  private void get(ImportedFile file) {
    Timed<GetResult> got = Timed.of(() -> store.kv().get(file.key()));
    Bytes value = NotSoException.present(got.value().value(), file.key() + " is missing");
    NotSoException.unless(file.hasContent(value), file.key() + " differs from the imported file");
    narrator.tell("get", got.nanos(), "%s, %,d bytes, linearizable", file.key(), value.length());
  }

  private void pages(String prefix, List<ImportedFile> imported) {
    List<Bytes> keys = new ArrayList<>();
    long begin = System.nanoTime();
    RangeResult page = store.kv().range(KeyRange.prefix(prefix), o -> o.limit(PAGE));
    RangeResult first = page;
    collect(page, keys);
    while (page.more()) {
      KeyRange rest = KeyRange.prefix(prefix).after(keys.getLast());
      page = store.kv().range(rest, o -> o.limit(PAGE).atRevision(first.revision()));
      collect(page, keys);
    }
    long nanos = System.nanoTime() - begin;
    List<Bytes> expected = imported.stream().map(ImportedFile::key).sorted().toList();
    NotSoException.unless(keys.equals(expected), "the pages do not contain the imported keys");
    narrator.tell(
        "range",
        nanos,
        "%,d keys under %s, %d per page, all at one revision",
        keys.size(),
        prefix,
        PAGE);
  }

  private static void collect(RangeResult page, List<Bytes> keys) {
    page.keyValues().stream().map(KeyValue::key).forEach(keys::add);
  }
}
