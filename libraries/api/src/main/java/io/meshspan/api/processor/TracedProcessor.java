package io.meshspan.api.processor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.api.annotation.SpanAttribute;
import io.meshspan.api.annotation.Traced;
import io.meshspan.api.catalog.OwnFamily;
import io.meshspan.api.catalog.SpanUse;
import io.meshspan.api.catalog.UntracedMethods;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.tools.Diagnostic;
import javax.tools.StandardLocation;

/** Checks methods with {@link Traced} against the registry. */
public final class TracedProcessor extends AbstractProcessor {
  private final Set<String> tracedClasses = new TreeSet<>();

  /** For the compiler. */
  public TracedProcessor() {}

  @Override
  public Set<String> getSupportedAnnotationTypes() {
    return Set.of(Traced.class.getName(), SpanAttribute.class.getName());
  }

  /** Reads declarations only, so that newer language versions are supported. */
  @Override
  public SourceVersion getSupportedSourceVersion() {
    return SourceVersion.latestSupported();
  }

  @Override
  public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
    for (Element element : round.getElementsAnnotatedWith(Traced.class)) {
      if (element instanceof ExecutableElement method) {
        check(method);
        tracedClasses.add(
            processingEnv
                .getElementUtils()
                .getBinaryName((TypeElement) method.getEnclosingElement())
                .toString());
      }
    }
    for (Element element : round.getElementsAnnotatedWith(SpanAttribute.class)) {
      if (element.getEnclosingElement().getAnnotation(Traced.class) == null) {
        error(
            element,
            SpanAttribute.class,
            "@SpanAttribute has no effect: its method is not annotated with @Traced");
      }
    }
    if (round.processingOver() && !round.errorRaised()) {
      writeIndex();
    }
    return false; // other processors may use these annotations, too
  }

  /** Only the running application knows whether an agent or Spring applies the annotations. */
  private void writeIndex() {
    try (OutputStream out =
        processingEnv
            .getFiler()
            .createResource(StandardLocation.CLASS_OUTPUT, "", UntracedMethods.INDEX)
            .openOutputStream()) {
      out.write((String.join("\n", tracedClasses) + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      processingEnv
          .getMessager()
          .printMessage(Diagnostic.Kind.NOTE, "cannot write " + UntracedMethods.INDEX + ": " + e);
    }
  }

  private Optional<OwnFamily> ownFamily(String spanName) {
    return Stream.of(StandardLocation.CLASS_PATH, StandardLocation.CLASS_OUTPUT)
        .flatMap(
            place ->
                OwnFamily.find(
                    spanName,
                    name -> processingEnv.getFiler().getResource(place, "", name).openInputStream())
                    .stream())
        .findFirst();
  }

  private void check(ExecutableElement method) {
    DeclaredTypes types =
        new DeclaredTypes(processingEnv.getElementUtils(), processingEnv.getTypeUtils());
    List<VariableElement> holders = new ArrayList<>();
    List<SpanUse.Parameter> parameters = new ArrayList<>();
    for (VariableElement parameter : method.getParameters()) {
      SpanAttribute attribute = parameter.getAnnotation(SpanAttribute.class);
      if (attribute != null) {
        holders.add(parameter);
        parameters.add(
            new SpanUse.Parameter(
                attribute.value(),
                parameter.getSimpleName().toString(),
                types.describe(parameter.asType())));
      }
    }
    List<SpanUse.Problem> problems = new ArrayList<>();
    String name = method.getAnnotation(Traced.class).value();
    SpanUse.check(name, ownFamily(name), parameters, types::enumType, problems)
        .flatMap(SpanUse::similarSpan)
        .ifPresent(
            similar ->
                print(
                    Diagnostic.Kind.NOTE,
                    method,
                    Traced.class,
                    "\"" + name + "\" is a plain span; did you mean \"" + similar + "\"?"));
    for (SpanUse.Problem problem : problems) {
      if (problem.parameter() == SpanUse.Problem.METHOD) {
        error(method, Traced.class, problem.message());
      } else {
        error(holders.get(problem.parameter()), SpanAttribute.class, problem.message());
      }
    }
    if (types.isUnsupportedAsync(method.getReturnType())) {
      print(
          Diagnostic.Kind.NOTE, // a warning would fail builds with -Werror
          method,
          Traced.class,
          "the span ends when the method returns, before its "
              + types.describe(method.getReturnType()).name()
              + " is complete; return a CompletionStage, or start the span in the method");
    }
  }

  private void error(Element element, Class<?> annotation, String message) {
    print(Diagnostic.Kind.ERROR, element, annotation, message);
  }

  /** Reports at the annotation. */
  private void print(Diagnostic.Kind kind, Element element, Class<?> annotation, String message) {
    AnnotationMirror mirror =
        element.getAnnotationMirrors().stream()
            .filter(m -> m.getAnnotationType().toString().equals(annotation.getName()))
            .findFirst()
            .orElse(null);
    processingEnv.getMessager().printMessage(kind, message, element, mirror);
  }
}
