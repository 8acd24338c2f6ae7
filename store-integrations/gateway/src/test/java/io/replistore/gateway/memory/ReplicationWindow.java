package io.replistore.gateway.memory;

import io.replistore.api.ReplicatedStore;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** A member's append messages in flight. There is no metric, so this reads jraft's fields. */
final class ReplicationWindow {
  private final Object node;

  ReplicationWindow(ReplicatedStore member) {
    node = nodeOf(member);
  }

  /** Whether the member leads and has the maximum number of messages in flight to a follower. */
  boolean isFull() {
    int max = (int) read(read(node, "raftOptions"), "maxReplicatorInflightMsgs");
    Map<?, ?> replicators = (Map<?, ?>) read(read(node, "replicatorGroup"), "replicatorMap");
    return replicators.values().stream()
        .anyMatch(id -> ((Collection<?>) read(read(id, "data"), "inflights")).size() >= max);
  }

  private static Object nodeOf(ReplicatedStore member) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Queue<Object> next = new ArrayDeque<>(List.of(member));
    while (!next.element().getClass().getSimpleName().equals("GuardedNode")) {
      Object owner = next.remove();
      for (Field field : fieldsOf(owner)) {
        Object value = read(owner, field);
        if (value != null && seen.add(value)) {
          next.add(value);
        }
      }
    }
    return next.element();
  }

  /** The instance fields that this project's classes declare. */
  private static List<Field> fieldsOf(Object owner) {
    List<Field> fields = new ArrayList<>();
    Class<?> type = owner.getClass();
    for (; type.getName().startsWith("io.replistore."); type = type.getSuperclass()) {
      fields.addAll(List.of(type.getDeclaredFields()));
    }
    fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
    return fields;
  }

  private static Object read(Object owner, String name) {
    return fieldsOf(owner).stream()
        .filter(field -> field.getName().equals(name))
        .findFirst()
        .map(field -> read(owner, field))
        .orElseThrow(() -> new AssertionError("no " + name + " in " + owner.getClass()));
  }

  private static Object read(Object owner, Field field) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }
}
