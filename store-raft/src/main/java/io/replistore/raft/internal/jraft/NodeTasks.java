package io.replistore.raft.internal.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.Task;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

/**
 * Calls the jraft method that processes the tasks from a node's queue. Like {@link Internals}, this
 * relies on our own pinned copy of jraft.
 */
final class NodeTasks {
  private static final Constructor<?> NEW_EVENT;
  private static final Field ENTRY;
  private static final Field DONE;
  private static final Field TERM;
  private static final Method EXECUTE;

  static {
    try {
      String name = NodeImpl.class.getName() + "$LogEntryAndClosure";
      Class<?> event = Class.forName(name, true, NodeImpl.class.getClassLoader());
      NEW_EVENT = opened(event.getDeclaredConstructor());
      ENTRY = opened(event.getDeclaredField("entry"));
      DONE = opened(event.getDeclaredField("done"));
      TERM = opened(event.getDeclaredField("expectedTerm"));
      EXECUTE = opened(NodeImpl.class.getDeclaredMethod("executeApplyingTasks", List.class));
    } catch (ReflectiveOperationException e) {
      throw changed(e);
    }
  }

  private NodeTasks() {}

  private static <T extends AccessibleObject> T opened(T member) {
    member.setAccessible(true);
    return member;
  }

  /** Makes {@code node} append or reject {@code task} as if it had come through its queue. */
  static void execute(NodeImpl node, Task task) {
    LogEntry entry = new LogEntry();
    entry.setData(task.getData());
    try {
      Object event = NEW_EVENT.newInstance();
      ENTRY.set(event, entry);
      DONE.set(event, task.getDone());
      TERM.setLong(event, task.getExpectedTerm());
      EXECUTE.invoke(node, List.of(event));
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException("the Raft node cannot append an entry", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw changed(e);
    }
  }

  private static IllegalStateException changed(ReflectiveOperationException cause) {
    return new IllegalStateException(
        "jraft's task handling has changed: see Upgrading in the kernel's README", cause);
  }
}
