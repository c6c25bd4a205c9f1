package io.meshspan.agent.evidence.log;

import io.meshspan.agent.evidence.guard.ClassFiles;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Names a logging statement by its position in its method, which outlasts its line number. */
final class StatementName extends ClassVisitor {
  private final String method;
  private final TreeSet<Integer> loggingLines = new TreeSet<>();

  private StatementName(String method) {
    super(Opcodes.ASM9);
    this.method = method;
  }

  /** Reads the class file. Uses the line number if that fails, or the statement is not found. */
  static String of(String function, int line, ClassLoader loader, ClassFiles files) {
    String byLine = function + ":" + line;
    int dot = function.lastIndexOf('.');
    if (loader == null || dot < 0) {
      return byLine;
    }
    String type = function.substring(0, dot).replace('.', '/');
    StatementName visitor = new StatementName(withoutLambdaNumber(function.substring(dot + 1)));
    try {
      byte[] bytes = files.find(type, loader).orElseThrow().bytes;
      bytes[7] = Opcodes.V17; // the major version, since ASM refuses one that it does not know
      new ClassReader(bytes).accept(visitor, ClassReader.SKIP_FRAMES);
    } catch (IOException | RuntimeException e) {
      return byLine;
    }
    int position = List.copyOf(visitor.loggingLines).indexOf(line);
    return position < 0 ? byLine : type + "." + visitor.method + "#" + position;
  }

  private static String withoutLambdaNumber(String method) {
    return method.replaceFirst("\\$\\d+$", "\\$");
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    if (!name.startsWith(method) || !withoutLambdaNumber(name).equals(method)) {
      return null;
    }
    return new MethodVisitor(api) {
      private int currentLine;

      @Override
      public void visitLineNumber(int line, Label start) {
        currentLine = line;
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String callee, String type, boolean isInterface) {
        if (CallSite.isLoggingMethod(callee)) {
          loggingLines.add(currentLine);
        }
      }
    };
  }
}
