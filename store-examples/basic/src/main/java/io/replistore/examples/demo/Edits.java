package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Overwrites a file, reads its old revision, and restores it with a transaction. */
final class Edits {
  private static final Bytes EDITED = Bytes.utf8("edited");
  private static final Bytes RESTORED = Bytes.utf8("/demo/restored");

  private final ReplicatedStore store;
  private final Narrator narrator;
  private final List<Change> changes = new ArrayList<>();

  Edits(ReplicatedStore store, Narrator narrator) {
    this.store = store;
    this.narrator = narrator;
  }

  void show(ImportedFile file, Revision imported) {
    Revision edited = store.kv().put(file.key(), EDITED).revision();
    changes.add(Change.put(file.key(), edited));
    Bytes original = historicRead(file, imported, edited);
    Revision restored = winning(file, edited, original);
    losing(file, edited, restored, original);
  }

  /** The acknowledged writes, in order. */
  List<Change> changes() {
    return List.copyOf(changes);
  }

  private Bytes historicRead(ImportedFile file, Revision imported, Revision edited) {
    Timed<GetResult> old = Timed.of(() -> store.kv().get(file.key(), o -> o.atRevision(imported)));
    Bytes original = NotSoException.present(old.value().value(), "the old revision is missing");
    NotSoException.unless(
        file.hasContent(original), "the old revision differs from the imported file");
    NotSoException.unless(
        Objects.equals(store.kv().get(file.key()).value(), EDITED),
        "the latest revision is not the edit");
    narrator.tell(
        "history",
        old.nanos(),
        "overwritten at revision %s; revision %s can still be read",
        edited,
        imported);
    return original;
  }

  private Revision winning(ImportedFile file, Revision edited, Bytes original) {
    Timed<TxnResult> txn = Timed.of(() -> restore(file.key(), edited, original));
    NotSoException.unless(txn.value().succeeded(), "the first compare-and-swap failed");
    Revision revision = txn.value().revision();
    changes.add(Change.put(file.key(), revision));
    changes.add(Change.put(RESTORED, revision));
    narrator.tell(
        "txn",
        txn.nanos(),
        "compare-and-swap succeeds: unchanged since revision %s, restored at %s",
        edited,
        revision);
    return revision;
  }

  private void losing(ImportedFile file, Revision edited, Revision restored, Bytes original) {
    Timed<TxnResult> txn = Timed.of(() -> restore(file.key(), edited, original));
    NotSoException.unless(!txn.value().succeeded(), "the same compare-and-swap succeeded twice");
    KeyValue current =
        NotSoException.present(txn.value().range(0).first(), "the else branch found nothing");
    NotSoException.unless(
        current.value().equals(original) && current.modRevision().equals(restored),
        "the else branch did not read what the first transaction put");
    narrator.tell(
        "txn",
        txn.nanos(),
        "the same compare-and-swap now fails; its else branch reads revision %s",
        current.modRevision());
  }

  private TxnResult restore(Bytes key, Revision edited, Bytes original) {
    return store
        .txn()
        .when(Compare.modRevision(KeyRange.single(key)).isEqualTo(edited))
        .then(Op.put(key, original, o -> o), Op.put(RESTORED, key, o -> o))
        .orElse(Op.get(key))
        .commit();
  }
}
