package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.EphemeralKey;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SequenceOptions;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.api.stm.Stm;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicOptions;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.barrier.StoreBarrier;
import io.replistore.core.internal.recipes.config.OpenConfigViews;
import io.replistore.core.internal.recipes.config.StoreConfig;
import io.replistore.core.internal.recipes.coordination.Recipes.SharedSession;
import io.replistore.core.internal.recipes.ephemeral.AttemptQueue;
import io.replistore.core.internal.recipes.ephemeral.EphemeralContext;
import io.replistore.core.internal.recipes.ephemeral.EphemeralKeys;
import io.replistore.core.internal.recipes.job.plain.PlainJobs;
import io.replistore.core.internal.recipes.keyspace.StoreKeySpace;
import io.replistore.core.internal.recipes.number.StoreCounter;
import io.replistore.core.internal.recipes.number.StoreLatch;
import io.replistore.core.internal.recipes.number.StoreSequence;
import io.replistore.core.internal.recipes.registry.StoreServiceRegistry;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.stm.StmScope;
import io.replistore.core.internal.recipes.stm.StoreStm;
import io.replistore.core.internal.recipes.topic.StoreTopic;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The recipes of a store or scope. */
final class StoreCoordination extends NamedRecipes
    implements Coordination, LocalJobs.Provider, OpenConfigViews.Provider, StmScope.Provider {
  /** The application's view of the scope, for recipes that call its code from their watchers. */
  private final ReplicatedStore application;

  private final RecipeContext context;

  StoreCoordination(ReplicatedStore application, RecipeStore store, Recipes recipes) {
    super(new SharedSession(store, recipes));
    this.application = application;
    this.context = sessions.context();
  }

  @Override
  public Session openSession(UnaryOperator<SessionOptions> options) {
    SessionOptions chosen = options.apply(sessions.registry().defaults());
    sessions.checkPermitted("openSession");
    return new StoreSession(sessions.registry().open(sessions.store(), chosen));
  }

  @Override
  public SharedLatch latch(String name) {
    return new StoreLatch(sessions, name);
  }

  @Override
  public SharedBarrier barrier(String name) {
    return new StoreBarrier(sessions, name);
  }

  @Override
  public SharedCounter counter(String name) {
    return new StoreCounter(sessions, name);
  }

  @Override
  public Sequence sequence(String name, UnaryOperator<SequenceOptions> options) {
    SequenceOptions chosen = options.apply(SequenceOptions.DEFAULT);
    return new StoreSequence(sessions, name, Objects.requireNonNull(chosen, "options"));
  }

  @Override
  public Stm stm() {
    return new StoreStm(stmScope(), context.limits().txnOpsMax());
  }

  @Override
  public StmScope stmScope() {
    return new StmScope(application, sessions.store().origin(), sessions::checkPermitted);
  }

  @Override
  public <K, V> KeySpace<K, V> keySpace(Bytes prefix, Codec<K> keys, Codec<V> values) {
    return new StoreKeySpace<>(application, prefix, keys, values);
  }

  @Override
  public <T> ConfigView<T> config(Bytes prefix, ConfigReader<T> reader) {
    return config(prefix, reader, o -> o);
  }

  @Override
  public <T> ConfigView<T> config(
      Bytes prefix, ConfigReader<T> reader, UnaryOperator<ConfigOptions> options) {
    return new StoreConfig<>(
        application, prefix, reader, options.apply(ConfigOptions.DEFAULT), sessions);
  }

  @Override
  public ServiceRegistry registry(String name) {
    Bytes directory = RecipeKind.REGISTRY.keys(name).directory();
    return new StoreServiceRegistry(sessions.store(), directory, ephemeralContext());
  }

  @Override
  public EphemeralKey ephemeralKey(
      Bytes key, Bytes value, UnaryOperator<RegistrationOptions> options) {
    sessions.checkPermitted("ephemeralKey");
    return new EphemeralKeys(sessions.store(), ephemeralContext()).create(key, value, options);
  }

  private EphemeralContext ephemeralContext() {
    SessionRegistry registry = sessions.registry();
    return new EphemeralContext(
        options -> openSession(defaults -> options),
        options -> registry.openLater(sessions.store(), options).thenApply(StoreSession::new),
        registry::keeps,
        registry::precedesOpen,
        registry.common(AttemptQueue.class, () -> new AttemptQueue(context.own())),
        context,
        registry.defaults().ttl());
  }

  @Override
  public <T> Topic<T> topic(String name, Codec<T> codec, UnaryOperator<TopicOptions> options) {
    return new StoreTopic<>(
        name, application, sessions.store(), codec, options.apply(TopicOptions.DEFAULT), context);
  }

  @Override
  public Admin admin(UnaryOperator<AdminOptions> options) {
    AdminOptions chosen = Objects.requireNonNull(options.apply(AdminOptions.DEFAULT), "options");
    return new StoreAdmin(application, new AdminScope(sessions, chosen));
  }

  @Override
  public OpenConfigViews configViews() {
    return OpenConfigViews.of(sessions);
  }

  @Override
  public LocalJobs localJobs() {
    return PlainJobs.of(sessions.registry()).in(sessions.store().prefix());
  }

  /** A session that the application has opened, with its recipes. */
  private static final class StoreSession extends NamedRecipes implements Session {
    private final BoundSession session;

    StoreSession(BoundSession session) {
      super(session);
      this.session = session;
    }

    @Override
    public LeaseId lease() {
      return session.lease();
    }

    @Override
    public Duration ttl() {
      return session.sessionLease().ttl();
    }

    @Override
    public boolean isAlive() {
      return session.isAlive();
    }

    @Override
    public Optional<LossReason> lossReason() {
      return session.lossReason();
    }

    @Override
    public Subscription onLost(LossListener listener) {
      return session.sessionLease().loss().add(listener);
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
