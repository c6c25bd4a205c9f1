package io.meshspan.agent.evidence.plain;

import static io.meshspan.agent.evidence.plain.JdkMethods.isOfJdk;

import io.meshspan.agent.evidence.plain.Bytecode.Increment;
import io.meshspan.agent.evidence.plain.Bytecode.Instruction;
import io.meshspan.agent.evidence.plain.Bytecode.Switch;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Lock;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Evaluates one call of a getter. It knows only instructions that read and compute, so it cannot
 * write, allocate or wait. It skips locks, so a value may be slightly stale. Primitives are boxed.
 */
final class Interpreter {
  /** Enough to add up a value of each of several hundred connections. */
  private static final int MAX_STEPS = 10_000;

  private static final int MAX_DEPTH = 12;
  private static final List<String> LOCKING = List.of("lock()V", "unlock()V");

  private int steps;
  private int depth;

  /** An iterator that this evaluation has created, and so may advance. */
  private record OwnIterator(Iterator<?> iterator) {}

  /** Evaluates a virtual call. The first argument is the receiver. */
  Object call(Member method, Object... arguments) throws ReflectiveOperationException, IOException {
    Object receiver = Objects.requireNonNull(arguments[0]);
    if (receiver instanceof OwnIterator own && method.name.equals("hasNext")) {
      return own.iterator.hasNext() ? 1 : 0;
    } else if (receiver instanceof OwnIterator own && method.name.equals("next")) {
      return own.iterator.next();
    } else if (receiver instanceof Lock && LOCKING.contains(method.signature)) {
      return null;
    } else if (receiver instanceof AbstractQueuedSynchronizer lock
        && method.signature.equals("getState()I")) {
      return JdkInternals.stateOf(lock); // how copies of the JDK's pool count their busy threads
    }
    Class<?> owner = method.owner();
    boolean isPrivate =
        owner != receiver.getClass()
            && !isOfJdk(owner)
            && Bytecode.of(owner, method.signature).filter(code -> code.isPrivate).isPresent();
    return invoke(isPrivate ? owner : receiver.getClass(), method, arguments);
  }

  /** Evaluates the implementation that a class has or inherits. */
  private Object invoke(Class<?> start, Member method, Object[] arguments)
      throws ReflectiveOperationException, IOException {
    Class<?> type = start;
    for (; type != null && !isOfJdk(type); type = type.getSuperclass()) {
      Optional<Bytecode> code = Bytecode.of(type, method.signature);
      if (code.isPresent()) {
        return run(code.get(), method, arguments);
      }
    }
    Optional<Method> harmless = type == null ? Optional.empty() : JdkMethods.find(type, method);
    if (harmless.isPresent()) {
      return callJdk(harmless.get(), method, arguments);
    }
    // Only the JVM's rules tell which default method wins, if any.
    Method inherited = JdkMethods.publicMethod(start, method);
    if (inherited == null || !inherited.isDefault() || isOfJdk(inherited.getDeclaringClass())) {
      throw new NotPlainException();
    }
    Optional<Bytecode> code = Bytecode.of(inherited.getDeclaringClass(), method.signature);
    return run(code.orElseThrow(NotPlainException::new), method, arguments);
  }

  private static Object callJdk(Method target, Member method, Object[] arguments)
      throws ReflectiveOperationException {
    int first = arguments.length - method.parameters.length;
    Object receiver = first == 0 ? null : arguments[0];
    if (receiver != null && JdkMethods.reachesApplication(target, receiver)) {
      throw new NotPlainException();
    }
    boolean readsField =
        receiver instanceof AtomicIntegerFieldUpdater<?>
            || receiver instanceof AtomicLongFieldUpdater<?>;
    Object[] values = Arrays.copyOfRange(arguments, first, arguments.length);
    for (int i = 0; i < values.length; i++) {
      char type = method.parameters[i].getDescriptor().charAt(0);
      if (!readsField && !JdkMethods.isValue(values[i])) {
        throw new NotPlainException();
      }
      values[i] = type == 'L' ? values[i] : Arithmetic.as(type, (Number) values[i]);
    }
    Object result = target.invoke(receiver, values);
    return method.name.equals("iterator")
        ? new OwnIterator((Iterator<?>) result)
        : Arithmetic.widen(method.descriptor.charAt(method.descriptor.indexOf(')') + 1), result);
  }

  private Object run(Bytecode code, Member method, Object[] arguments)
      throws ReflectiveOperationException, IOException {
    if (++depth > MAX_DEPTH) {
      throw new NotPlainException();
    }
    Frame frame = new Frame(code);
    int first = arguments.length - method.parameters.length;
    for (int i = 0, slot = 0; i < arguments.length; i++) {
      frame.locals[slot] = arguments[i];
      slot += i < first ? 1 : method.parameters[i - first].getSize();
    }
    while (frame.position < code.instructions.size() && ++steps <= MAX_STEPS) {
      Instruction next = code.instructions.get(frame.position++);
      if (next.opcode() >= Opcodes.IRETURN && next.opcode() <= Opcodes.RETURN) {
        depth--;
        return next.opcode() == Opcodes.RETURN ? null : frame.pop();
      }
      frame.execute(next.opcode(), next.operand());
    }
    throw new NotPlainException();
  }

  private final class Frame {
    final Bytecode code;
    final Object[] locals;
    final Object[] stack;
    int size;
    int position;

    Frame(Bytecode code) {
      this.code = code;
      locals = new Object[code.locals];
      stack = new Object[code.stackSize];
    }

    @SuppressWarnings("ReferenceEquality") // as the instruction says
    void execute(int opcode, Object operand) throws ReflectiveOperationException, IOException {
      switch (opcode) {
        case Opcodes.LDC -> push(operand);
        case Opcodes.DUP -> push(stack[size - 1]);
        case Opcodes.POP, Opcodes.MONITORENTER, Opcodes.MONITOREXIT -> size--;
        case Opcodes.CHECKCAST -> {} // a wrong type fails when it is used
        case Opcodes.INSTANCEOF -> push(((Member) operand).owner().isInstance(pop()) ? 1 : 0);
        case Opcodes.GETSTATIC -> read((Member) operand, null);
        case Opcodes.GETFIELD -> read((Member) operand, Objects.requireNonNull(pop()));
        case Opcodes.ARRAYLENGTH -> push(Array.getLength(pop()));
        case Opcodes.GOTO -> jumpIf(true, operand);
        case Opcodes.IFNULL -> jumpIf(pop() == null, operand);
        case Opcodes.IFNONNULL -> jumpIf(pop() != null, operand);
        case Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE -> {
          Object right = pop();
          jumpIf((pop() == right) == (opcode == Opcodes.IF_ACMPEQ), operand);
        }
        case Opcodes.IINC -> {
          Increment step = (Increment) operand;
          locals[step.variable()] = (int) locals[step.variable()] + step.amount();
        }
        case Opcodes.LOOKUPSWITCH -> {
          Switch table = (Switch) operand;
          jumpIf(true, table.cases().getOrDefault((Integer) pop(), table.otherwise()));
        }
        default -> executeGrouped(opcode, operand);
      }
    }

    private void executeGrouped(int opcode, Object operand)
        throws ReflectiveOperationException, IOException {
      if (opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD) {
        push(locals[(int) operand]);
      } else if (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE) {
        locals[(int) operand] = pop();
      } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.AALOAD) {
        int index = (int) pop();
        push(Array.get(pop(), index));
      } else if (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM) {
        Number right = (Number) pop();
        push(Arithmetic.combine(opcode, (Number) pop(), right));
      } else if (opcode >= Opcodes.I2L && opcode <= Opcodes.D2F) {
        push(Arithmetic.convert(opcode, (Number) pop()));
      } else if (opcode >= Opcodes.LCMP && opcode <= Opcodes.DCMPG) {
        Number right = (Number) pop();
        push(Arithmetic.compare(opcode, (Number) pop(), right));
      } else if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IFLE) {
        jumpIf(Arithmetic.holds(opcode, (int) pop(), 0), operand);
      } else if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ICMPLE) {
        int right = (int) pop();
        int test = opcode - Opcodes.IF_ICMPEQ + Opcodes.IFEQ;
        jumpIf(Arithmetic.holds(test, (int) pop(), right), operand);
      } else if (opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEINTERFACE) {
        invokeFromStack(opcode, (Member) operand);
      } else {
        throw new NotPlainException();
      }
    }

    private void invokeFromStack(int opcode, Member method)
        throws ReflectiveOperationException, IOException {
      int count = method.parameters.length + (opcode == Opcodes.INVOKESTATIC ? 0 : 1);
      Object[] arguments = Arrays.copyOfRange(stack, size - count, size);
      size -= count;
      Object result =
          opcode == Opcodes.INVOKESTATIC || opcode == Opcodes.INVOKESPECIAL
              ? invoke(method.owner(), method, arguments)
              : call(method, arguments);
      if (!method.descriptor.endsWith(")V")) {
        push(result);
      }
    }

    private void read(Member field, Object target) throws ReflectiveOperationException {
      push(Arithmetic.widen(field.descriptor.charAt(0), field.read(target)));
    }

    private void jumpIf(boolean condition, Object target) {
      position = condition ? code.positions.get((Label) target) : position;
    }

    private void push(Object value) {
      stack[size++] = value;
    }

    Object pop() {
      return stack[--size];
    }
  }
}
