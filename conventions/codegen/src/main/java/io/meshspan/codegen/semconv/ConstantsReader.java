package io.meshspan.codegen.semconv;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import io.meshspan.codegen.semconv.SemanticConventions.Attribute;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Reads attributes and their values from the source of a constants class with the JDK's parser. */
final class ConstantsReader extends TreePathScanner<Void, Void> {
  private static final Pattern VALUES_OF = Pattern.compile("Values for (\\w+)\\.?");
  private static final Pattern REPLACED_BY = Pattern.compile("Replaced by ([\\w.]+\\w)\\.?");

  private final DocTrees docs;
  private final Map<String, Attribute> attributes = new HashMap<>();
  private final Map<String, String> namesByConstant = new HashMap<>();

  // Attribute of the enclosing class of values, or "".
  private String enumeration = "";

  private ConstantsReader(DocTrees docs) {
    this.docs = docs;
  }

  static Map<String, Attribute> read(String source) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    JavacTask task =
        (JavacTask) compiler.getTask(null, null, null, null, null, List.of(new Source(source)));
    ConstantsReader reader = new ConstantsReader(DocTrees.instance(task));
    reader.scan(task.parse(), null);
    return reader.attributes;
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String text) {
      super(URI.create("string:///Constants.java"), JavaFileObject.Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  @Override
  public Void visitClass(ClassTree type, Void nothing) {
    Matcher values = VALUES_OF.matcher(Description.of(docs, getCurrentPath()).brief());
    enumeration = values.matches() ? namesByConstant.getOrDefault(values.group(1), "") : "";
    super.visitClass(type, null);
    enumeration = "";
    return null;
  }

  @Override
  public Void visitVariable(VariableTree constant, Void nothing) {
    Description description = Description.of(docs, getCurrentPath());
    ExpressionTree value = constant.getInitializer();
    if (value instanceof MethodInvocationTree key
        && key.getArguments().get(0) instanceof LiteralTree name) {
      namesByConstant.put(constant.getName().toString(), name.getValue().toString());
      Matcher replacement = REPLACED_BY.matcher(description.deprecated());
      attributes.put(
          name.getValue().toString(),
          new Attribute(
              description.brief(), replacement.matches() ? replacement.group(1) : "", Map.of()));
    } else if (value instanceof LiteralTree member && !enumeration.isEmpty()) {
      attributes.computeIfPresent(
          enumeration,
          (name, known) -> known.with(member.getValue().toString(), description.brief()));
    }
    return null;
  }
}
