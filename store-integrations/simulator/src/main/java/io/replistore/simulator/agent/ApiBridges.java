package io.replistore.simulator.agent;

import io.replistore.simulator.device.ApiCall;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Routes each {@link ApiCall} of an application class through a method that is added to the class,
 * and that reports to {@code ApiHooks}. The store's calls of its own API stay as they are.
 */
final class ApiBridges {
  private static final String API = "io/replistore/api/";
  private static final String HOOKS = "io/replistore/simulator/device/ApiHooks";
  private static final String FUTURE = "Ljava/util/concurrent/CompletableFuture;";
  private static final String THROWABLE = "java/lang/Throwable";

  private final ClassNode type;
  private final boolean isInterface;
  private final List<MethodNode> bridges = new ArrayList<>();

  private ApiBridges(ClassNode type) {
    this.type = type;
    isInterface = (type.access & Opcodes.ACC_INTERFACE) != 0;
  }

  /** Does nothing if {@code type} is part of the store. Tests may share the store's packages. */
  static void add(ClassNode type, String location) {
    boolean isStore =
        (type.name.startsWith(API)
                || type.name.startsWith("io/replistore/core/")
                || type.name.startsWith("io/replistore/raft/"))
            && !location.endsWith("/test-classes/")
            && !location.endsWith("-tests.jar");
    if (!isStore && (type.version & 0xFFFF) >= Opcodes.V1_8) {
      new ApiBridges(type).rewrite();
    }
  }

  private void rewrite() {
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (instruction instanceof MethodInsnNode call
            && call.getOpcode() == Opcodes.INVOKEINTERFACE) {
          MethodNode bridge = bridge(call.owner, call.name, call.desc);
          if (bridge != null) {
            method.instructions.set(
                call,
                new MethodInsnNode(
                    Opcodes.INVOKESTATIC, type.name, bridge.name, bridge.desc, isInterface));
          }
        } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
          rewriteReference(lambda);
        }
      }
    }
    type.methods.addAll(bridges);
  }

  /** Method references, such as {@code counter::incrementAndGet}. */
  private void rewriteReference(InvokeDynamicInsnNode lambda) {
    if (lambda.bsmArgs.length == 3
        && lambda.bsmArgs[1] instanceof Handle target
        && target.getTag() == Opcodes.H_INVOKEINTERFACE) {
      MethodNode bridge = bridge(target.getOwner(), target.getName(), target.getDesc());
      if (bridge != null) {
        lambda.bsmArgs[1] =
            new Handle(Opcodes.H_INVOKESTATIC, type.name, bridge.name, bridge.desc, isInterface);
        if (Type.getArgumentTypes(lambda.desc).length == 1) {
          lambda.desc =
              Type.getMethodDescriptor(
                  Type.getReturnType(lambda.desc), Type.getObjectType(target.getOwner()));
        }
      }
    }
  }

  private @Nullable MethodNode bridge(String owner, String method, String descriptor) {
    if (!owner.startsWith(API)) {
      return null;
    }
    String name = owner.substring(owner.lastIndexOf('/') + 1) + "." + method;
    if (ApiCall.of(name) == null) {
      return null;
    }
    MethodNode bridge =
        new MethodNode(
            Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
            "simulated$" + method + "$" + bridges.size(),
            "(L" + owner + ";" + descriptor.substring(1),
            null,
            null);
    Label start = new Label();
    Label end = new Label();
    Label handler = new Label();
    bridge.visitTryCatchBlock(start, end, handler, THROWABLE);
    bridge.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "calling", "()V", false);
    int slot = 0;
    for (Type parameter : Type.getArgumentTypes(bridge.desc)) {
      bridge.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
      slot += parameter.getSize();
    }
    bridge.visitLabel(start);
    bridge.visitMethodInsn(Opcodes.INVOKEINTERFACE, owner, method, descriptor, true);
    bridge.visitLabel(end);

    bridge.visitLdcInsn(name);
    bridge.visitLdcInsn(type.name + "." + bridge.name);
    String nameAndSite = "Ljava/lang/String;Ljava/lang/String;";
    String hook =
        descriptor.endsWith(FUTURE)
            ? "(" + FUTURE + nameAndSite + ")" + FUTURE
            : "(" + nameAndSite + ")V";
    bridge.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "returned", hook, false);
    bridge.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));

    bridge.visitLabel(handler);
    bridge.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {THROWABLE});
    bridge.visitInsn(Opcodes.DUP);
    bridge.visitLdcInsn(name);
    bridge.visitMethodInsn(
        Opcodes.INVOKESTATIC, HOOKS, "threw", "(L" + THROWABLE + ";Ljava/lang/String;)V", false);
    bridge.visitInsn(Opcodes.ATHROW);
    bridges.add(bridge);
    return bridge;
  }
}
