package io.replistore.raft.fault;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Session;
import io.replistore.core.internal.recipes.Proxies;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens sessions whose requests go through a proxy of the store, which the API does not offer.
 *
 * <p>{@link RollingUpgradeTest} also runs this class on the latest release, whose internal classes
 * may differ in package and name. So it imports none of them: it finds the recipes behind the
 * store's {@link Coordination}, and builds a second instance of them with the same context.
 */
final class SessionFactory {
  private final Constructor<?> newRecipes;
  private final Constructor<?> newRegistry;
  private final Object context;
  private final Method over;

  /** Fails if the recipes of the store's version are built differently. */
  SessionFactory(ReplicatedStore store) {
    Coordination coordination = store.coordination();
    Object source = field(coordination, "SessionSource").orElseThrow();
    Object recipes = field(source, "Recipes").orElseThrow();
    newRecipes = constructorOfTwo(recipes.getClass());
    Class<?> registry = newRecipes.getParameterTypes()[0];
    newRegistry = constructorOfTwo(registry);
    context =
        field(recipes, registry.getSimpleName())
            .flatMap(own -> field(own, newRegistry.getParameterTypes()[1].getSimpleName()))
            .orElseThrow();
    over =
        Stream.of(recipes.getClass().getMethods())
            .filter(method -> method.getName().equals("over"))
            .findAny()
            .orElseThrow();
  }

  /** Opens a session on {@code proxy}, which stands for the namespace {@code prefix}. */
  Session open(ReplicatedStore proxy, Bytes prefix) {
    return coordination(proxy, prefix).openSession();
  }

  private Coordination coordination(ReplicatedStore proxy, Bytes prefix) {
    Class<?> storeType = newRegistry.getParameterTypes()[0];
    Object store = recipeStore(storeType, proxy, prefix);
    try {
      Object recipes = newRecipes.newInstance(newRegistry.newInstance(store, context), null);
      return (Coordination) over.invoke(recipes, proxy, store);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new LinkageError("cannot build the recipes of this version", e);
    }
  }

  /** Has no reserve, which would bypass the proxy. */
  private static Object recipeStore(Class<?> type, ReplicatedStore proxy, Bytes prefix) {
    return Proxies.of(
        type,
        proxy,
        (method, arguments) ->
            switch (method.getName()) {
              case "prefix" -> prefix;
              case "origin" -> Proxies.call(realStoreOf(proxy), method, arguments);
              case "withReserve" -> recipeStore(type, proxy, prefix);
              default ->
                  Proxies.call(proxy, ReplicatedStore.class.getMethod(method.getName()), arguments);
            });
  }

  private static Object realStoreOf(ReplicatedStore proxy) {
    Object source = field(proxy.coordination(), "SessionSource").orElseThrow();
    return field(source, "RecipeStore").orElseThrow();
  }

  private static Constructor<?> constructorOfTwo(Class<?> type) {
    return Stream.of(type.getConstructors())
        .filter(constructor -> constructor.getParameterCount() == 2)
        .findAny()
        .orElseThrow();
  }

  /** The value of the field whose type has the simple name {@code typeName}. */
  private static Optional<Object> field(Object owner, String typeName) {
    return Stream.<Class<?>>iterate(owner.getClass(), type -> type != null, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .filter(field -> field.getType().getSimpleName().equals(typeName))
        .findFirst()
        .map(field -> valueOf(field, owner));
  }

  private static Object valueOf(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError("cannot read " + field, e);
    }
  }
}
