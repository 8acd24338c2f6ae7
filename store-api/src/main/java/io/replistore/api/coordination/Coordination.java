package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.TextPrefix;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.stm.Stm;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicOptions;
import java.util.function.UnaryOperator;

/**
 * The recipes that are built on the store, such as locks, elections and queues, and the sessions
 * that some of them need.
 *
 * <p><b>Sessions.</b> A lock, or anything else that one process holds, is held with a session: a
 * lease that the store keeps alive for this process. Recipes that are created here use the default
 * session, whose TTL is the store's option {@code sessionTtl}, 15 s by default. The default session
 * is opened on first use and closed with the store; if it is lost, the next use opens a new one. To
 * choose another TTL for some recipes, or to release everything that is held at once, open your own
 * {@link Session}, which offers the same recipes.
 *
 * <p><b>Names and keys.</b> A recipe is identified by its kind and its name, which can be any
 * non-empty string. Its keys begin with {@code /coordination/KIND/NAME/}, where slashes and percent
 * signs in the name are escaped as {@code %2F} and {@code %25}. So recipes with different names or
 * kinds never share a key, not even if one name is a prefix of another. Each recipe documents its
 * keys; where etcd's concurrency package has the same recipe, they have the same layout.
 * Applications may read and watch these keys, but must not modify them. There is one exception:
 * deleting the key of a holder revokes what it holds.
 *
 * <p><b>Scopes.</b> In a {@link io.replistore.api.ReplicatedStore#namespace namespace} the keys of
 * recipes belong to the namespace, so the same name means a different recipe in each namespace. The
 * default session is that of the whole store. In a {@link
 * io.replistore.api.ReplicatedStore#readOnly read-only} store, opening a session and every call
 * that would write throw {@link NotPermittedException}.
 *
 * <p>This object and the recipes cost nothing to create or to keep; only holding and waiting do.
 * Everything here is thread-safe unless documented otherwise, and ends when the store is closed.
 * Calls that wait may be made from a listener, except in an in-memory store with a manual clock,
 * where they would deadlock: they wait for the thread that they block.
 *
 * <pre>{@code
 * try (Session session = store.coordination().openSession()) { ... }
 * }</pre>
 */
public interface Coordination extends SessionRecipes {
  /**
   * Opens a session with the store's {@code sessionTtl}; see {@link #openSession(UnaryOperator)}.
   */
  default Session openSession() {
    return openSession(o -> o);
  }

  /**
   * Opens a session, which the caller must close. Blocks until its lease is granted, at most for
   * the store's request timeout. If this throws although the lease was granted, the lease is not
   * renewed and expires.
   *
   * @throws InvalidDurationException if the TTL is not positive or too long
   * @throws NotPermittedException if the store is read-only
   * @throws NoSpaceException if the store is full and the reserve for queue consumers is used up
   * @throws UnavailableException if the store cannot be reached, or the thread was interrupted
   * @throws StoreClosedException if the store is closed
   */
  Session openSession(UnaryOperator<SessionOptions> options);

  // These work on the data of the application, and need no session, except for the registry and
  // ephemeral keys.

  /** Software transactional memory: runs functions over keys as transactions; see {@link Stm}. */
  Stm stm();

  /**
   * The keys that begin with {@code prefix}, with keys and values of the application's own types;
   * see {@link KeySpace}. A key space works directly on these keys, and has none under {@code
   * /coordination/}.
   *
   * @param prefix may be empty, for all keys
   */
  <K, V> KeySpace<K, V> keySpace(Bytes prefix, Codec<K> keys, Codec<V> values);

  /**
   * As {@link #keySpace(Bytes, Codec, Codec)}, for the UTF-8 encoding of {@code prefix}.
   *
   * @throws InvalidArgumentException if {@code prefix} ends in a letter or a digit
   */
  default <K, V> KeySpace<K, V> keySpace(String prefix, Codec<K> keys, Codec<V> values) {
    return keySpace(TextPrefix.checked(prefix), keys, values);
  }

  /**
   * The configuration that {@code reader} creates from the keys that begin with {@code prefix}; see
   * {@link ConfigView}. Its reads wait for the first load. The caller must close the view. Like a
   * key space, the view works directly on these keys. Its history is under {@code
   * /coordination-history/}.
   *
   * @throws InvalidArgumentException if {@code prefix} is empty
   * @throws StoreClosedException if the store is closed
   */
  <T> ConfigView<T> config(Bytes prefix, ConfigReader<T> reader);

  /**
   * As {@link #config(Bytes, ConfigReader)}, for the UTF-8 encoding of {@code prefix}.
   *
   * @throws InvalidArgumentException if {@code prefix} ends in a letter or a digit
   */
  default <T> ConfigView<T> config(String prefix, ConfigReader<T> reader) {
    return config(TextPrefix.checked(prefix), reader);
  }

  /** As {@link #config(Bytes, ConfigReader)}, with options. */
  <T> ConfigView<T> config(
      Bytes prefix, ConfigReader<T> reader, UnaryOperator<ConfigOptions> options);

  /** As {@link #config(String, ConfigReader)}, with options. */
  default <T> ConfigView<T> config(
      String prefix, ConfigReader<T> reader, UnaryOperator<ConfigOptions> options) {
    return config(TextPrefix.checked(prefix), reader, options);
  }

  /**
   * Puts a key that exists until the result is closed or this process dies, and that returns after
   * a lost session; see {@link EphemeralKey}. Blocks until the key exists. With {@link
   * RegistrationOptions#retrying} it also returns if the store does not respond. If this throws,
   * the key was not put, or is deleted again at the latest when its lease expires.
   *
   * @throws KeyExistsException if the key exists, and the options do not allow replacing it
   * @throws LimitExceededException if the key or the value is too large
   * @throws NotPermittedException if the store is read-only
   * @throws NoSpaceException if the store is full
   * @throws UnavailableException if the store cannot be reached, or the thread was interrupted
   * @throws IndeterminateException if it is not known whether the key was put
   */
  EphemeralKey ephemeralKey(Bytes key, Bytes value, UnaryOperator<RegistrationOptions> options);

  /** As {@link #ephemeralKey(Bytes, Bytes, UnaryOperator)}, for UTF-8 strings. */
  default EphemeralKey ephemeralKey(
      String key, String value, UnaryOperator<RegistrationOptions> options) {
    return ephemeralKey(Bytes.utf8(key), Bytes.utf8(value), options);
  }

  /** As {@link #ephemeralKey(String, String, UnaryOperator)}, with the default options. */
  default EphemeralKey ephemeralKey(String key, String value) {
    return ephemeralKey(key, value, o -> o);
  }

  /**
   * The service registry with that name; see {@link ServiceRegistry}.
   *
   * @throws InvalidArgumentException if {@code name} is empty
   */
  ServiceRegistry registry(String name);

  /**
   * The topic with that name and the default options, which keep the last 10,000 messages; see
   * {@link Topic}.
   */
  default <T> Topic<T> topic(String name, Codec<T> codec) {
    return topic(name, codec, o -> o);
  }

  /**
   * The topic with that name; see {@link Topic}.
   *
   * @throws InvalidArgumentException if {@code name} is empty
   */
  <T> Topic<T> topic(String name, Codec<T> codec, UnaryOperator<TopicOptions> options);

  /** The latch with that name; see {@link SharedLatch}. */
  SharedLatch latch(String name);

  /** The barrier with that name; see {@link SharedBarrier}. */
  SharedBarrier barrier(String name);

  /** The counter with that name; see {@link SharedCounter}. */
  SharedCounter counter(String name);

  /** The sequence with that name and the default options; see {@link Sequence}. */
  default Sequence sequence(String name) {
    return sequence(name, o -> o);
  }

  /** The sequence with that name; see {@link Sequence}. */
  Sequence sequence(String name, UnaryOperator<SequenceOptions> options);

  /** Views and repairs of all recipes; see {@link Admin}. */
  default Admin admin() {
    return admin(o -> o);
  }

  /** As {@link #admin()}, on behalf of a user. */
  Admin admin(UnaryOperator<AdminOptions> options);
}
