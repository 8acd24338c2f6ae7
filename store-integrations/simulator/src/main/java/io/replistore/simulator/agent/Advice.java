package io.replistore.simulator.agent;

import io.replistore.simulator.runtime.Hook;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Inserts the call of a hook at the entry or the exits of a method. */
final class Advice {
  private Advice() {}

  /** Does nothing if the hook is for another method. */
  static void apply(HookTable.Entry hook, MethodNode method) {
    if (!hook.target().equals(method.name)) {
      return;
    }
    boolean isAfter = hook.kind() == Hook.Kind.AFTER;
    boolean hasReceiver = (method.access & Opcodes.ACC_STATIC) == 0;
    if (hook.kind() == Hook.Kind.RECEIVER) {
      InsnList code = call(hook);
      code.add(new VarInsnNode(Opcodes.ASTORE, 0));
      method.instructions.insert(code);
    } else if (isAfter && hook.result().getSort() != Type.VOID) {
      if (hook.result().equals(Type.getReturnType(method.desc))) {
        for (AbstractInsnNode exit : exits(method)) {
          method.instructions.insertBefore(exit, hook.call());
        }
      }
    } else if (hook.anyArguments() || hook.takes(hasReceiver, method.desc)) {
      if (isAfter) {
        for (AbstractInsnNode exit : exits(method)) {
          method.instructions.insertBefore(exit, call(hook));
        }
      } else {
        method.instructions.insert(callOrReturn(hook));
      }
    }
  }

  static List<AbstractInsnNode> exits(MethodNode method) {
    List<AbstractInsnNode> exits = new ArrayList<>();
    for (AbstractInsnNode instruction : method.instructions) {
      if (instruction.getOpcode() >= Opcodes.IRETURN && instruction.getOpcode() <= Opcodes.RETURN) {
        exits.add(instruction);
      }
    }
    return exits;
  }

  private static InsnList call(HookTable.Entry hook) {
    InsnList code = new InsnList();
    int slot = 0;
    for (Type parameter : hook.parameters()) {
      code.add(new VarInsnNode(parameter.getOpcode(Opcodes.ILOAD), slot));
      slot += parameter.getSize();
    }
    code.add(hook.call());
    return code;
  }

  private static InsnList callOrReturn(HookTable.Entry hook) {
    InsnList code = call(hook);
    LabelNode proceed = new LabelNode();
    if (hook.result().getSort() == Type.BOOLEAN) {
      code.add(new JumpInsnNode(Opcodes.IFEQ, proceed));
      code.add(new InsnNode(Opcodes.RETURN));
      code.add(proceed);
      code.add(new FrameNode(Opcodes.F_SAME, 0, null, 0, null));
      code.add(new InsnNode(Opcodes.NOP)); // The method may begin with a frame of its own.
    } else if (hook.result().getSort() == Type.OBJECT) {
      code.add(new InsnNode(Opcodes.DUP));
      code.add(new JumpInsnNode(Opcodes.IFNULL, proceed));
      code.add(new InsnNode(Opcodes.ARETURN));
      code.add(proceed);
      Object[] stack = {hook.result().getInternalName()};
      code.add(new FrameNode(Opcodes.F_SAME1, 0, null, 1, stack));
      code.add(new InsnNode(Opcodes.POP));
    }
    return code;
  }
}
