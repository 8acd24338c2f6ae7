package io.replistore.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.keyspace.Entries;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.stm.Stm;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Runs the snippets with composite keys of docs/guide/typed-keys.md. */
class CompositeKeysGuideTest {
  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  record InvoiceId(String customer, long number) {}

  final KeySpace<InvoiceId, String> invoices =
      store.coordination().keySpace("/invoices/", Codec.composite(InvoiceId.class), Codec.utf8());

  /** Returns the invoices whose numbers follow {@code after}, which is 0 for the first page. */
  Entries<InvoiceId, String> page(String customer, long after) {
    InvoiceId last = new InvoiceId(customer, after);
    return invoices.entriesAfter(last, q -> q.startingWith(customer).limit(20));
  }

  record User(String team, String name, String role) {}

  record Name(String team, String name) {}

  record Role(String role, String id) {}

  record Users(
      KeySpace<String, User> byId, KeySpace<Name, String> byName, KeySpace<Role, String> byRole) {
    void save(Stm stm, String id, User user) {
      stm.run(tx -> {
        tx.get(byId, id).ifPresent(old -> tx.delete(byName, new Name(old.team(), old.name())));
        tx.get(byId, id).ifPresent(old -> tx.delete(byRole, new Role(old.role(), id)));
        Name name = new Name(user.team(), user.name());
        if (tx.get(byName, name).isPresent()) {
          throw new IllegalStateException(name + " is taken");
        }
        tx.put(byId, id, user);
        tx.put(byName, name, id);
        tx.put(byRole, new Role(user.role(), id), "");
      });
    }

    List<User> withRole(String role) {
      Entries<Role, String> index = byRole.entries(q -> q.startingWith(role));
      UnaryOperator<GetOptions> sameRevision = o -> o.atRevision(index.revision());
      return index.entries().stream()
          .map(entry -> byId.get(entry.key().id(), sameRevision).orElseThrow().value())
          .toList();
    }
  }

  @Test
  void page_acrossAFailover_hasOnlyTheInvoicesOfTheCustomer() {
    LongStream.rangeClosed(1, 22).forEach(n -> invoices.put(new InvoiceId("ann", n), "open"));
    invoices.put(new InvoiceId("anna", 1), "open");

    Entries<InvoiceId, String> first = page("ann", 0);
    test.failover(Duration.ofSeconds(2));
    Entries<InvoiceId, String> second = page("ann", first.entries().getLast().key().number());

    assertThat(first.more()).isTrue();
    assertThat(second.entries()).extracting(e -> e.key().number()).containsExactly(21L, 22L);
    assertThat(second.more()).isFalse();
    assertThat(store.kv().get("/invoices/ann#0000000000000000007#").exists()).isTrue();
  }

  @Test
  void save_repeatedAfterALostResponse_keepsBothIndexes() {
    Coordination recipes = store.coordination();
    Codec<User> json = new JacksonCodecs(JsonMapper.builder().build()).of(User.class);
    Users users =
        new Users(
            recipes.keySpace("/users/id/", Codec.utf8(), json),
            recipes.keySpace("/users/name/", Codec.composite(Name.class), Codec.utf8()),
            recipes.keySpace("/users/role/", Codec.composite(Role.class), Codec.utf8()));
    Stm stm = recipes.stm();
    User ann = new User("red", "ann", "admin");
    User namesake = new User("blue", "ann", "admin");
    User renamed = new User("red", "anna", "administrator");
    users.save(stm, "1", ann);
    users.save(stm, "2", namesake);
    assertThatThrownBy(() -> users.save(stm, "2", ann)).hasMessageContaining("is taken");

    test.loseNextResponse(KeyRange.prefix("/users/"));
    assertThatThrownBy(() -> users.save(stm, "1", renamed))
        .isInstanceOf(IndeterminateException.class);
    users.save(stm, "1", renamed);
    users.save(stm, "3", ann);

    assertThat(users.withRole("admin")).containsExactly(namesake, ann);
    assertThat(users.withRole("administrator")).containsExactly(renamed);
    assertThat(users.byName().stream()).hasSize(3);
  }
}
