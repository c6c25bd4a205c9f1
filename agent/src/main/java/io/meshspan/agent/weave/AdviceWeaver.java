package io.meshspan.agent.weave;

import io.meshspan.agent.standalone.Weaver;
import io.meshspan.instrumentation.common.hooks.Hook;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import net.bytebuddy.ClassFileVersion;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.scaffold.TypeInitializer;
import net.bytebuddy.implementation.Implementation;
import net.bytebuddy.implementation.auxiliary.AuxiliaryType;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.pool.TypePool;

/**
 * The stand-alone agent's weaver. It applies advice to the declared methods of a class file,
 * without Byte Buddy's builders: those load many more classes, and fail on the interfaces that
 * OpenTelemetry's agent adds without a class file. Thread-safe.
 */
public final class AdviceWeaver implements Weaver {
  private final LibraryHooks library;
  private final List<Hook> hooks;
  private final ClassLoader application;
  private final String installation;
  private final ClassFileLocator applicationFiles;
  private final ClassFileLocator adviceFiles;
  private final TypePool applicationTypes;
  private final TypePool adviceTypes;
  private final Supertypes supertypes;
  private final Map<Class<?>, Advice> advice = new ConcurrentHashMap<>();

  /** For the agent, which calls it by reflection. */
  public AdviceWeaver(LibraryHooks library, ClassLoader application, String installation) {
    this.library = library;
    this.hooks = library.hooks();
    this.application = application;
    this.installation = installation;
    applicationFiles = ClassFileLocator.ForClassLoader.of(application);
    adviceFiles =
        new ClassFileLocator.Compound(
            ClassFileLocator.ForClassLoader.of(library.getClass().getClassLoader()),
            ClassFileLocator.ForClassLoader.of(Advice.class.getClassLoader()),
            applicationFiles);
    applicationTypes = TypePool.Default.WithLazyResolution.of(applicationFiles);
    adviceTypes = TypePool.Default.WithLazyResolution.of(adviceFiles);
    supertypes = new Supertypes(application);
  }

  @Override
  public Optional<String> problem() {
    return new LibraryCheck(application, applicationTypes).problem(library);
  }

  @Override
  public byte[] weave(String className, byte[] original) {
    ClassReader reader = new ClassReader(original);
    List<Hook> applicable =
        hooks.stream().filter(hook -> appliesTo(hook, className, reader)).toList();
    if (applicable.isEmpty()) {
      return null;
    }
    ClassFileVersion version = ClassFileVersion.ofClassFile(original);
    if (version.isLessThan(ClassFileVersion.JAVA_V7)) {
      throw new IllegalArgumentException(className + " is compiled for a Java before 7");
    }
    AsmVisitorWrapper.ForDeclaredMethods methods = new AsmVisitorWrapper.ForDeclaredMethods();
    for (Hook hook : applicable) {
      methods =
          methods.invokable(
              method -> LibraryCheck.matches(hook, method),
              advice.computeIfAbsent(hook.advice(), this::read));
    }
    return apply(methods, describe(className, original), reader, version);
  }

  private boolean appliesTo(Hook hook, String className, ClassReader file) {
    return hook.className().equals(className)
        || (hook.target() == Hook.Target.SUBTYPES
            && !className.startsWith(Hook.INSTRUMENTATION_PACKAGE)
            && supertypes.contain(file, hook.className()));
  }

  /** Describes these bytes, which another agent may have changed. */
  private TypeDescription describe(String className, byte[] bytes) {
    ClassFileLocator files =
        new ClassFileLocator.Compound(
            ClassFileLocator.Simple.of(className, bytes), applicationFiles);
    return TypePool.Default.WithLazyResolution.of(files).describe(className).resolve();
  }

  private Advice read(Class<?> adviceClass) {
    String name = adviceClass.getName();
    try {
      byte[] rewritten = DynamicCalls.rewrite(adviceFiles.locate(name).resolve(), installation);
      return Advice.to(
          adviceTypes.describe(name).resolve(), ClassFileLocator.Simple.of(name, rewritten));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] apply(
      AsmVisitorWrapper methods,
      TypeDescription type,
      ClassReader reader,
      ClassFileVersion version) {
    Implementation.Context context =
        Implementation.Context.Disabled.Factory.INSTANCE.make(
            type,
            new AuxiliaryType.NamingStrategy.Suffixing("unused"),
            TypeInitializer.None.INSTANCE,
            version,
            version,
            Implementation.Context.FrameGeneration.GENERATE);
    ClassWriter writer = new ClassWriter(reader, AsmVisitorWrapper.NO_FLAGS);
    ClassVisitor visitor =
        methods.wrap(
            type,
            writer,
            context,
            applicationTypes,
            type.getDeclaredFields(),
            type.getDeclaredMethods(),
            AsmVisitorWrapper.NO_FLAGS,
            AsmVisitorWrapper.NO_FLAGS);
    reader.accept(visitor, AsmVisitorWrapper.NO_FLAGS);
    return writer.toByteArray();
  }
}
