package io.replistore.simulator.agent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites the instructions of one method, as far as its {@link Depth} demands. */
final class MethodRewriter {
  private static final String CODE_HOOKS = "io/replistore/simulator/runtime/CodeHooks";
  private static final String RANDOM_HOOKS = "io/replistore/simulator/runtime/RandomHooks";
  private static final String FAILURE_HOOKS = "io/replistore/simulator/runtime/FailureHooks";
  private static final String POOL_HOOKS = "io/replistore/simulator/runtime/SharedPoolHooks";
  private static final String CONCURRENT = "java/util/concurrent/";
  private static final String TAKES_OBJECT = "(Ljava/lang/Object;)V";

  private final HookTable hooks;
  private final TypeIndex.Lookup types;
  private final Depth depth;
  private final ClassNode type;
  private final MethodNode method;
  private final InsnList code;
  private final boolean isInitializer;
  private int points;

  MethodRewriter(
      HookTable hooks, TypeIndex.Lookup types, Depth depth, ClassNode type, MethodNode method) {
    this.hooks = hooks;
    this.types = types;
    this.depth = depth;
    this.type = type;
    this.method = method;
    this.code = method.instructions;
    this.isInitializer = method.name.equals("<clinit>");
  }

  void rewrite() {
    for (AbstractInsnNode instruction : code.toArray()) {
      switch (instruction) {
        case MethodInsnNode call -> rewriteCall(call);
        case FieldInsnNode field -> rewriteField(field);
        case InvokeDynamicInsnNode lambda -> rewriteReference(lambda);
        default -> rewriteMonitor(instruction);
      }
    }
    // A future would otherwise run its dependent stages in a killed process.
    if (depth != Depth.JDK || type.name.startsWith(CONCURRENT + "CompletableFuture")) {
      guardHandlers();
    }
    if (depth != Depth.JDK) {
      rewriteSynchronized();
      if (isInitializer) {
        surround(listOf(hook("beginQuiet")), "endQuiet");
      }
    }
  }

  private void rewriteCall(MethodInsnNode call) {
    boolean isConstructor = call.name.equals("<init>");
    boolean hasReceiver = call.getOpcode() != Opcodes.INVOKESTATIC && !isConstructor;
    HookTable.Entry hook = replacement(hasReceiver, call.owner, call.name, call.desc);
    if (hook == null) {
      if (call.owner.startsWith(CONCURRENT) && !isConstructor && !isValue(call.owner)) {
        code.insertBefore(call, point());
      }
    } else if (isConstructor) {
      AbstractInsnNode dup = call.getPrevious();
      if (dup.getOpcode() == Opcodes.DUP && dup.getPrevious().getOpcode() == Opcodes.NEW) {
        code.remove(dup.getPrevious());
        code.remove(dup);
        code.set(call, hook.call());
      }
    } else if (call.getOpcode() != Opcodes.INVOKESPECIAL) {
      code.set(call, hook.call());
    }
  }

  private static boolean isValue(String owner) {
    return owner.endsWith("/TimeUnit") || owner.endsWith("Random") || owner.endsWith("Exception");
  }

  private HookTable.@Nullable Entry replacement(
      boolean hasReceiver, String owner, String name, String descriptor) {
    // The JDK spins a bounded number of times before it parks.
    if (depth == Depth.JDK && (name.equals("onSpinWait") || name.equals("<init>"))) {
      return null;
    }
    for (HookTable.Entry hook : hooks.replacements(name)) {
      if (hook.takes(hasReceiver, descriptor)
          && (name.equals("<init>") || hook.result().equals(Type.getReturnType(descriptor)))
          && (hook.type().equals(owner)
              || hook.type().equals("java/lang/Object")
              || (hook.type().equals(TypeIndex.THREAD) && types.isThread(owner)))) {
        return hook;
      }
    }
    return null;
  }

  /** Method references, such as {@code System::nanoTime}. */
  private void rewriteReference(InvokeDynamicInsnNode lambda) {
    if (lambda.bsmArgs.length == 3 && lambda.bsmArgs[1] instanceof Handle target) {
      boolean hasReceiver = target.getTag() == Opcodes.H_INVOKEVIRTUAL;
      HookTable.Entry hook =
          replacement(hasReceiver, target.getOwner(), target.getName(), target.getDesc());
      if (hook != null) {
        lambda.bsmArgs[1] =
            new Handle(Opcodes.H_INVOKESTATIC, hook.owner(), hook.name(), hook.descriptor(), false);
        if (hasReceiver && Type.getArgumentTypes(lambda.desc).length == 1) {
          lambda.desc =
              Type.getMethodDescriptor(Type.getReturnType(lambda.desc), hook.parameters()[0]);
        }
      }
    }
  }

  private void rewriteField(FieldInsnNode field) {
    if (field.owner.equals("java/util/ImmutableCollections")) {
      // Each JVM picks another iteration order for Set.of and Map.of.
      if (field.name.equals("SALT32L")) {
        code.set(field, new LdcInsnNode(0L));
      } else if (field.name.equals("REVERSE")) {
        code.set(field, new InsnNode(Opcodes.ICONST_0));
      }
    } else if (field.owner.equals("reactor/core/scheduler/Schedulers")
        && field.getOpcode() == Opcodes.GETSTATIC
        && field.desc.equals("L" + CONCURRENT + "atomic/AtomicReference;")) {
      String descriptor = "(" + field.desc + ")" + field.desc;
      code.insert(
          field, new MethodInsnNode(Opcodes.INVOKESTATIC, POOL_HOOKS, "ownCache", descriptor));
    } else if (types.isVolatile(field.owner, field.name)) {
      code.insertBefore(field, point());
    } else if (isInitializer
        && depth == Depth.PREEMPTIBLE
        && field.getOpcode() == Opcodes.PUTSTATIC
        && field.desc.startsWith("L" + CONCURRENT + "atomic/")) {
      MethodInsnNode register =
          new MethodInsnNode(Opcodes.INVOKESTATIC, RANDOM_HOOKS, "staticCounter", TAKES_OBJECT);
      code.insertBefore(field, listOf(new InsnNode(Opcodes.DUP), register));
    }
  }

  private void rewriteMonitor(AbstractInsnNode instruction) {
    // Timer waits in its monitors, and no real thread uses it.
    boolean staysReal = depth == Depth.JDK && !type.name.startsWith("java/util/Timer");
    if (instruction.getOpcode() == Opcodes.MONITORENTER) {
      code.insertBefore(instruction, point());
      code.insertBefore(instruction, listOf(new InsnNode(Opcodes.DUP), enter()));
    } else if (instruction.getOpcode() == Opcodes.MONITOREXIT) {
      code.insertBefore(instruction, hook("monitorExit"));
    } else {
      return;
    }
    if (!staysReal) {
      code.set(instruction, new InsnNode(Opcodes.POP));
    }
  }

  private void rewriteSynchronized() {
    if ((method.access & Opcodes.ACC_SYNCHRONIZED) == 0) {
      return;
    }
    method.access &= ~Opcodes.ACC_SYNCHRONIZED;
    InsnList before = point();
    if ((method.access & Opcodes.ACC_STATIC) == 0) {
      before.add(new VarInsnNode(Opcodes.ALOAD, 0));
    } else {
      boolean hasClassConstants = version() >= Opcodes.V1_5;
      before.add(new LdcInsnNode(hasClassConstants ? Type.getObjectType(type.name) : type.name));
    }
    before.add(enter());
    surround(before, "monitorExit");
  }

  /** Makes a killed thread skip each catch and finally block, and reports what is caught. */
  private void guardHandlers() {
    Map<LabelNode, TryCatchBlockNode> handlers = new LinkedHashMap<>();
    for (TryCatchBlockNode block : List.copyOf(method.tryCatchBlocks)) {
      // javac lets some handlers cover their own start, which would catch the kill forever.
      int handler = code.indexOf(block.handler);
      if (code.indexOf(block.start) <= handler && handler < code.indexOf(block.end)) {
        if (block.start.equals(block.handler)) {
          method.tryCatchBlocks.remove(block);
        }
        block.end = block.handler;
      }
      handlers.putIfAbsent(block.handler, block);
    }
    for (TryCatchBlockNode block : handlers.values()) {
      AbstractInsnNode first = block.handler;
      while (first.getOpcode() < 0) {
        first = first.getNext();
      }
      code.insertBefore(first, hook("handler"));
      if (block.type != null) {
        boolean catchesAll =
            block.type.equals("java/lang/Throwable") || block.type.equals("java/lang/Error");
        code.insertBefore(
            first,
            listOf(
                new InsnNode(Opcodes.DUP),
                new InsnNode(catchesAll ? Opcodes.ICONST_1 : Opcodes.ICONST_0),
                new MethodInsnNode(
                    Opcodes.INVOKESTATIC, FAILURE_HOOKS, "caught", "(Ljava/lang/Object;Z)V")));
      }
    }
  }

  /** Turns the body into {@code before; try { body } finally { after(); }}. */
  private void surround(InsnList before, String after) {
    for (AbstractInsnNode exit : Advice.exits(method)) {
      code.insertBefore(exit, hook(after));
    }
    LabelNode start = new LabelNode();
    LabelNode end = new LabelNode();
    before.add(start);
    code.insert(before);
    code.add(end);
    if (version() >= Opcodes.V1_6) {
      Object[] stack = {"java/lang/Throwable"};
      code.add(new FrameNode(Opcodes.F_FULL, 0, new Object[0], 1, stack));
    }
    code.add(listOf(hook(after), new InsnNode(Opcodes.ATHROW)));
    method.tryCatchBlocks.add(new TryCatchBlockNode(start, end, end, null));
  }

  private int version() {
    return type.version & 0xFFFF;
  }

  /** A scheduling point, numbered so that a change elsewhere in the code does not affect it. */
  private InsnList point() {
    if (depth != Depth.PREEMPTIBLE || isInitializer) {
      return new InsnList();
    }
    int place = (type.name.hashCode() * 31 + method.name.hashCode()) * 31 + method.desc.hashCode();
    return listOf(
        new LdcInsnNode(place + ++points * 0x9E3779B9),
        new MethodInsnNode(Opcodes.INVOKESTATIC, CODE_HOOKS, "point", "(I)V"));
  }

  private static MethodInsnNode enter() {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, CODE_HOOKS, "monitorEnter", TAKES_OBJECT);
  }

  private static MethodInsnNode hook(String name) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, CODE_HOOKS, name, "()V");
  }

  private static InsnList listOf(AbstractInsnNode... instructions) {
    InsnList list = new InsnList();
    for (AbstractInsnNode instruction : instructions) {
      list.add(instruction);
    }
    return list;
  }
}
