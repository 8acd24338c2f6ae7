package io.replistore.client;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.recipes.KeyTtlContract;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.SteppedDeleteContract;
import io.replistore.core.internal.recipes.admin.AdminContract;
import io.replistore.core.internal.recipes.barrier.BarrierContract;
import io.replistore.core.internal.recipes.config.ConfigContract;
import io.replistore.core.internal.recipes.election.ElectionContract;
import io.replistore.core.internal.recipes.ephemeral.EphemeralKeyContract;
import io.replistore.core.internal.recipes.job.JobContract;
import io.replistore.core.internal.recipes.keyspace.KeySpaceContract;
import io.replistore.core.internal.recipes.lock.LockContract;
import io.replistore.core.internal.recipes.lock.ReadWriteLockContract;
import io.replistore.core.internal.recipes.lock.SemaphoreContract;
import io.replistore.core.internal.recipes.number.CounterContract;
import io.replistore.core.internal.recipes.partition.PartitionContract;
import io.replistore.core.internal.recipes.queue.QueueContract;
import io.replistore.core.internal.recipes.registry.RegistryContract;
import io.replistore.core.internal.recipes.stm.StmContract;
import io.replistore.core.internal.recipes.stm.StmScopeContract;
import io.replistore.core.internal.recipes.topic.TopicContract;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;

/**
 * The recipe contracts through a client, each test in a namespace of its own. The client's role is
 * limited to the prefix of those namespaces.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RecipesOnServer {
  private final AtomicInteger parts = new AtomicInteger();
  private final Server.Kind kind;
  private final Closer closer = new Closer();
  private Server server;
  private ReplicatedStore client;
  private ReplicatedStore secondClient;
  private ReplicatedStore root;

  RecipesOnServer(Server.Kind kind) {
    this.kind = kind;
  }

  @BeforeAll
  void open() {
    server = kind.start();
    closer.add(server::close);
    try (Users users = new Users(server)) {
      users.add("app", "/parts/");
    }
    client = newClient();
    closer.add(client::close);
    secondClient = newClient();
    closer.add(secondClient::close);
    root = Server.ready(server.config().user("root", Users.PASSWORD::toCharArray));
    closer.add(root::close);
  }

  private ReplicatedStore newClient() {
    return Server.ready(
        server
            .config()
            .user("app", Users.PASSWORD::toCharArray)
            .requestTimeout(Duration.ofSeconds(30)));
  }

  @AfterAll
  void close() {
    closer.run();
  }

  private String newPrefix() {
    return "/parts/" + parts.incrementAndGet() + "/";
  }

  private ReplicatedStore newPart() {
    return client.namespace(newPrefix());
  }

  private ReplicatedStore partOf(int number, String prefix) {
    return (number % 2 == 0 ? client : secondClient).namespace(prefix);
  }

  /** A namespace of a new client, which is closed with it. Only the root user can compact. */
  private ReplicatedStore openPart() {
    ReplicatedStore own = newClient();
    ReplicatedStore part = own.namespace(newPrefix());
    KeyValueStore keys =
        Proxies.of(
            KeyValueStore.class,
            part.kv(),
            (method, args) ->
                Proxies.call(
                    method.getName().equals("compact") ? root.kv() : part.kv(), method, args));
    return Proxies.of(
        ReplicatedStore.class,
        part,
        (method, args) ->
            switch (method.getName()) {
              case "kv" -> keys;
              case "close" -> Proxies.call(own, method, args);
              default -> Proxies.call(part, method, args);
            });
  }

  @Nested
  class Counters extends CounterContract {
    private final String prefix = newPrefix();

    @Override
    protected ReplicatedStore store(int number) {
      return partOf(number, prefix);
    }
  }

  @Nested
  class Barriers extends BarrierContract {
    private final String prefix = newPrefix();

    @Override
    protected ReplicatedStore store(int number) {
      return partOf(number, prefix);
    }
  }

  @Nested
  class Queues extends QueueContract {
    private final String prefix = newPrefix();

    @Override
    protected ReplicatedStore store(int number) {
      return partOf(number, prefix);
    }
  }

  @Nested
  class Configs extends ConfigContract {
    @Override
    protected ReplicatedStore open() {
      return openPart();
    }
  }

  @Nested
  class KeySpaces extends KeySpaceContract {
    @Override
    protected ReplicatedStore open() {
      return openPart();
    }
  }

  @Nested
  class Registries extends RegistryContract {
    @Override
    protected ReplicatedStore open() {
      return openPart();
    }
  }

  @Nested
  class Topics extends TopicContract {
    @Override
    protected ReplicatedStore open() {
      return openPart();
    }
  }

  @Nested
  class Stms extends StmContract {
    @Override
    protected ReplicatedStore open() {
      return openPart();
    }
  }

  @Nested
  class StmScopes extends StmScopeContract {
    @Override
    protected ReplicatedStore open() {
      return openPart();
    }
  }

  @Nested
  class SteppedDeletes extends SteppedDeleteContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Repairs extends AdminContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class KeyTtls extends KeyTtlContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected boolean endsLeaseWithKey() {
      return kind == Server.Kind.GATEWAY;
    }

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Locks extends LockContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class ReadWriteLocks extends ReadWriteLockContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Semaphores extends SemaphoreContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Elections extends ElectionContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Jobs extends JobContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class Partitions extends PartitionContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }

  @Nested
  class EphemeralKeys extends EphemeralKeyContract {
    private final ReplicatedStore part = newPart();

    @Override
    protected ReplicatedStore store() {
      return part;
    }
  }
}
