package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.history.Operation;
import io.replistore.history.Request;
import java.util.List;
import java.util.Optional;

/** Linearizable, serializable, historical, future and paginated reads. */
final class ReadClient extends Client {
  private static final int PAST_MAX = 60;
  private static final int FUTURE = 1_000_000;
  private static final int PAGE = 3;
  private static final int PAGES_MAX = 5;

  ReadClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  void step() {
    double dice = random().nextDouble();
    if (dice < 0.1) {
      readPages();
    } else if (dice < 0.15) {
      Op.Range range = new Op.Range(Ranges.any(random()), Ranges.DEFAULT.atRevision(past()));
      query(new Request.Stream(range));
    } else {
      query(new Op.Range(Ranges.any(random()), when(shape())));
    }
  }

  private RangeOptions shape() {
    return Ranges.shape(random(), traffic().recorder().newestRevision());
  }

  private RangeOptions when(RangeOptions options) {
    double dice = random().nextDouble();
    if (dice < 0.35) {
      return options.serializable();
    }
    if (dice < 0.6) {
      return options.atRevision(past());
    }
    if (dice < 0.7) {
      return options.atRevision(past()).serializable();
    }
    if (dice < 0.73) {
      return options.atRevision(Revision.of(traffic().recorder().newestRevision() + FUTURE));
    }
    return options;
  }

  private Revision past() {
    long back = random().nextInt(PAST_MAX * (chance(0.2) ? 20 : 1));
    return Revision.of(Math.max(1, traffic().recorder().newestRevision() - back));
  }

  /** The first page decides the revision, and the others are read at that one. */
  private void readPages() {
    KeyRange range = KeyRange.atLeast(TxnClient.DELETES);
    RangeOptions options = Ranges.DEFAULT.limit(PAGE);
    for (int i = 0; i < PAGES_MAX; i++) {
      Optional<Operation> page = query(new Op.Range(range, options)).filter(Operation::isOk);
      List<KeyValue> found =
          page.map(each -> ((RangeResult) each.result()).keyValues()).orElse(List.of());
      if (found.size() < PAGE) {
        return;
      }
      Bytes last = found.get(PAGE - 1).key();
      range = KeyRange.atLeast(last.concat(Bytes.of((byte) 0)));
      if (i == 0) {
        options = options.atRevision(page.get().result().revision());
      }
    }
  }
}
