package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.history.InvariantCheck;
import io.replistore.history.Tags;
import java.util.List;
import java.util.Optional;

/** Appends to lists, if they have not changed since they were read. */
final class AppendClient extends Client {
  private final GrowingLists lists;

  AppendClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
    this.lists = traffic.shared(GrowingLists.class, GrowingLists::new);
  }

  @Override
  void step() {
    Bytes key = Bytes.utf8(InvariantCheck.LISTS + lists.any(random()));
    read((Op.Range) Op.get(key)).ifPresent(found -> append(key, found));
  }

  private void append(Bytes key, List<KeyValue> found) {
    String tag = tag();
    Optional<String> old = found.stream().findFirst().map(entry -> Tags.content(entry.value()));
    lists.longer(old, tag).ifPresent(list -> append(key, found, Tags.value(tag, list)));
  }

  private void append(Bytes key, List<KeyValue> found, String value) {
    long modified = found.isEmpty() ? 0 : found.get(0).modRevision().value();
    query(
        TxnRequest.when(Compare.modRevision(key).isEqualTo(modified))
            .then(Op.put(key, Bytes.utf8(value)))
            .orElse(Op.get(key)));
  }
}
