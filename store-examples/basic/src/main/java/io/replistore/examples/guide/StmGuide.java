package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.stm.Stm;
import io.replistore.api.stm.StmContext;

/** The transactions of docs/guide/typed-keys.md. */
record StmGuide(ReplicatedStore store) {
  KeySpace<String, String> shards(String tenant) {
    ReplicatedStore namespace = store.namespace("/tenants/" + tenant + "/");
    return namespace.coordination().keySpace("shards/", Codec.utf8(), Codec.utf8());
  }

  void move(Fenced leadership, String id, String from, String to) {
    Stm stm = store.coordination().stm();
    stm.run(tx -> {
      tx.when(leadership.guard());
      if (tx.get(shards(from), id).isPresent() == tx.get(shards(to), id).isPresent()) {
        throw new IllegalStateException("exactly one of the tenants must have shard " + id);
      }
      tx.get(shards(from), id).ifPresent(shard -> tx.put(shards(to), id, shard));
      tx.delete(shards(from), id);
    });
  }

  record Projects(Stm stm, KeySpace<String, String> nameById, KeySpace<String, String> idByName) {
    /** Creates or renames a project. Returns false if another project has the name. */
    boolean setName(String id, String name) {
      return stm.call(tx -> claim(tx, id, name)).value();
    }

    private boolean claim(StmContext tx, String id, String name) {
      if (tx.get(idByName, name).isEmpty()) {
        tx.get(nameById, id).ifPresent(old -> tx.delete(idByName, old));
        tx.put(idByName, name, id);
        tx.put(nameById, id, name);
      }
      return tx.get(idByName, name).orElseThrow().equals(id);
    }
  }
}
