package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.core.internal.recipes.lock.QueuedKey.Mode;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The recipes built on a wait queue, each with a simple model of which entries may hold at once.
 */
public enum QueueKind implements QueueHistory.Rule {
  LOCK {
    @Override
    Acquisition acquisition(BoundSession session, Random random, Mode mode) {
      RecipeKeys keys = RecipeKind.LOCK.keys("m");
      return at(keys, session, "", new Predecessors.All(keys.all()), mode);
    }

    @Override
    public List<KeyValue> holders(List<KeyValue> queue) {
      return queue.isEmpty() ? List.of() : queue.subList(0, 1);
    }
  },

  READ_WRITE {
    @Override
    Acquisition acquisition(BoundSession session, Random random, Mode mode) {
      RecipeKeys all = RecipeKind.READ_WRITE_LOCK.keys("m");
      RecipeKeys writers = all.inner("write");
      Mode given = mode == Mode.IMMEDIATE ? Mode.IF_EMPTY : mode;
      return random.nextInt(3) == 0
          ? at(writers, session, "", new Predecessors.All(all.all()), mode)
          : at(all.inner("read"), session, "", new Predecessors.All(writers.all()), given);
    }

    @Override
    public List<KeyValue> holders(List<KeyValue> queue) {
      List<KeyValue> holders = new ArrayList<>();
      for (KeyValue key : queue) {
        boolean isWriter = key.key().utf8().contains("/write/");
        if (isWriter) {
          return holders.isEmpty() ? List.of(key) : holders;
        }
        holders.add(key);
      }
      return holders;
    }
  },

  SEMAPHORE {
    @Override
    Acquisition acquisition(BoundSession session, Random random, Mode mode) {
      RecipeKeys keys = RecipeKind.SEMAPHORE.keys("m").inner("holders");
      int wanted = 1 + random.nextInt(PERMITS);
      Mode given = mode == Mode.IF_EMPTY ? Mode.IMMEDIATE : mode;
      Predecessors predecessors = new Predecessors.Permits(keys.all(), wanted, PERMITS);
      return at(keys, session, Integer.toString(wanted), predecessors, given);
    }

    @Override
    public List<KeyValue> holders(List<KeyValue> queue) {
      List<KeyValue> holders = new ArrayList<>();
      int left = PERMITS;
      for (KeyValue key : queue) {
        left -= Integer.parseInt(key.valueUtf8());
        if (left < 0) {
          break;
        }
        holders.add(key);
      }
      return holders;
    }
  };

  private static final int PERMITS = 3;

  abstract Acquisition acquisition(BoundSession session, Random random, Mode mode);

  @Override
  public boolean isExclusive() {
    return this == LOCK;
  }

  private static Acquisition at(
      RecipeKeys keys, BoundSession session, String value, Predecessors predecessors, Mode mode) {
    Bytes key = keys.ticket(session.sessionLease());
    return new Acquisition(new QueuedKey(session, key, Bytes.utf8(value), predecessors), mode);
  }
}
