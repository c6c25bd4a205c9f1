package io.meshspan.agent.evidence.plain;

import io.meshspan.agent.evidence.guard.ClassFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** The instructions of one method, from its class file. The cache keeps no class alive. */
final class Bytecode extends MethodVisitor {
  /** A getter is short. This also bounds the cache. */
  private static final int MAX_INSTRUCTIONS = 200;

  private static final Set<Class<?>> CACHED =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private static final ClassValue<Map<String, Optional<Bytecode>>> CACHE =
      new ClassValue<>() {
        @Override
        protected Map<String, Optional<Bytecode>> computeValue(Class<?> type) {
          CACHED.add(type);
          return new ConcurrentHashMap<>();
        }
      };

  final List<Instruction> instructions = new ArrayList<>();
  final Map<Label, Integer> positions = new HashMap<>();
  final boolean isPrivate;
  int locals;
  int stackSize;

  private final Class<?> owner;

  /** The operand is a constant, a variable's index, a {@link Label} or one of the types below. */
  record Instruction(int opcode, Object operand) {}

  record Increment(int variable, int amount) {}

  record Switch(Map<Integer, Label> cases, Label otherwise) {}

  private Bytecode(Class<?> owner, boolean isPrivate) {
    super(Opcodes.ASM9);
    this.owner = owner;
    this.isPrivate = isPrivate;
  }

  /** Empty unless the class itself implements the method, as in {@code size()I}. */
  static Optional<Bytecode> of(Class<?> type, String signature) throws IOException {
    Optional<Bytecode> code = CACHE.get(type).get(signature);
    if (code == null) { // not computeIfAbsent, whose lock a hanging class loader would keep
      code = read(type, signature);
      CACHE.get(type).put(signature, code);
    }
    return code;
  }

  static void clearCache() {
    for (Object type : CACHED.toArray()) {
      CACHE.remove((Class<?>) type);
    }
  }

  private static Optional<Bytecode> read(Class<?> type, String signature) throws IOException {
    byte[] bytes =
        ClassFiles.read(type.getClassLoader(), Type.getInternalName(type))
            .orElseThrow(NotPlainException::new) // a lambda or a proxy
            .bytes;
    bytes[7] = Opcodes.V17; // the major version, since ASM refuses one that it does not know
    List<Bytecode> found = new ArrayList<>();
    ClassVisitor visitor =
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String generic, String[] thrown) {
            if ((access & Opcodes.ACC_ABSTRACT) != 0 || !signature.equals(name + descriptor)) {
              return null;
            }
            found.add(new Bytecode(type, (access & Opcodes.ACC_PRIVATE) != 0));
            return found.get(0);
          }
        };
    new ClassReader(bytes).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return found.stream().findFirst();
  }

  private void add(int opcode, Object operand) {
    if (instructions.size() < MAX_INSTRUCTIONS) {
      instructions.add(new Instruction(opcode, operand));
    }
  }

  @Override
  public void visitLabel(Label label) {
    positions.put(label, instructions.size());
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    stackSize = maxStack;
    locals = maxLocals;
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode < Opcodes.ICONST_M1 || opcode > Opcodes.DCONST_1) {
      add(opcode == Opcodes.ACONST_NULL ? Opcodes.LDC : opcode, null);
    } else if (opcode >= Opcodes.DCONST_0) {
      visitLdcInsn((double) (opcode - Opcodes.DCONST_0));
    } else if (opcode >= Opcodes.FCONST_0) {
      visitLdcInsn((float) (opcode - Opcodes.FCONST_0));
    } else if (opcode >= Opcodes.LCONST_0) {
      visitLdcInsn((long) (opcode - Opcodes.LCONST_0));
    } else {
      visitLdcInsn(opcode - Opcodes.ICONST_0);
    }
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    add(opcode == Opcodes.NEWARRAY ? opcode : Opcodes.LDC, operand);
  }

  @Override
  public void visitLdcInsn(Object value) {
    boolean isValue = value instanceof Number || value instanceof String;
    add(isValue ? Opcodes.LDC : Opcodes.INVOKEDYNAMIC, value);
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    add(opcode, variable);
  }

  @Override
  public void visitIincInsn(int variable, int amount) {
    add(Opcodes.IINC, new Increment(variable, amount));
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    add(opcode, target);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    add(opcode, new Member(owner, type, "", ""));
  }

  @Override
  public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
    add(opcode, new Member(owner, type, name, descriptor));
  }

  @Override
  public void visitMethodInsn(
      int opcode, String type, String name, String descriptor, boolean isInterface) {
    add(opcode, new Member(owner, type, name, descriptor));
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
    Map<Integer, Label> cases = new HashMap<>();
    for (int i = 0; i < keys.length; i++) {
      cases.put(keys[i], targets[i]);
    }
    add(Opcodes.LOOKUPSWITCH, new Switch(cases, otherwise));
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
    visitLookupSwitchInsn(otherwise, IntStream.rangeClosed(min, max).toArray(), targets);
  }

  @Override
  public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... rest) {
    add(Opcodes.INVOKEDYNAMIC, null);
  }

  @Override
  public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
    add(Opcodes.MULTIANEWARRAY, null);
  }
}
