package dev.ordeal.virtual.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What a simulation refuses, because it would reach the user's machine, hang, or differ from run to run: code outside of the JVM. Each
/// refusal is what the program would see on a machine that lacks the thing, so that those who have another way take it. The methods of
/// the JDK that lead out tell this class first; each method here has the name and the arguments of the one that tells.
public final class Refusals {
    static final Set<String> TOLD =
            Set.of(
                    "java/lang/ProcessBuilder.start([Ljava/lang/ProcessBuilder$Redirect;)Ljava/lang/Process;",
                    "java/lang/Runtime.loadLibrary0(Ljava/lang/Class;Ljava/lang/String;)V",
                    "jdk/internal/loader/RawNativeLibraries.load(Ljava/lang/String;)Ljdk/internal/loader/NativeLibrary;",
                    "jdk/internal/foreign/abi/AbstractLinker.downcallHandle0(Ljava/lang/foreign/FunctionDescriptor;[Ljava/lang/foreign/Linker$Option;)Ljava/lang/invoke/MethodHandle;");

    /// Those of classes that only some programs load.
    static final Set<String> TOLD_BY_SOME =
            Set.of(
                    "com/sun/management/internal/DiagnosticCommandImpl.invoke(Ljava/lang/String;[Ljava/lang/Object;[Ljava/lang/String;)Ljava/lang/Object;",
                    "sun/tools/attach/AttachProviderImpl.attachVirtualMachine(Ljava/lang/String;)Lcom/sun/tools/attach/VirtualMachine;",
                    "sun/tools/attach/AttachProviderImpl.attachVirtualMachine(Lcom/sun/tools/attach/VirtualMachineDescriptor;)Lcom/sun/tools/attach/VirtualMachine;");

    /// Where the classes are that load libraries which calculate, and do nothing else.
    private static final List<String> HARMLESS =
            List.of(
                    "com.github.luben.zstd.",
                    "com.squareup.zstd.",
                    "org.xerial.snappy.",
                    "net.jpountz.",
                    "com.aayushatharva.brotli4j.",
                    "com.nixxcode.jvmbrotli.",
                    "org.fusesource.jansi.");

    private static final String NATIVE =
            "the native library %s is beyond virtual time: its threads, sockets and files would not follow the seed. Use the Java variant, if there is one";

    private static final Pattern WRITING =
            Pattern.compile("(?i).*(agent|cds|dump|jfr|log|perfmap).*");

    /// What stands between a program and the native function that it calls.
    private static final List<String> BETWEEN =
            List.of(
                    "java.lang.foreign.",
                    "jdk.internal.foreign.",
                    "dev.ordeal.virtual.agent.Refusals");

    private static final Path JDK = Path.of(System.getProperty("java.home"));

    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private Refusals() {}

    /// A program is about to be started.
    public static void start(Object builder, Object redirects) throws IOException {
        List<String> command = ((ProcessBuilder) builder).command();
        refuse(
                IOException::new,
                "the program %s cannot be started in virtual time: only code of this JVM follows the seed",
                command.isEmpty() ? "?" : command.getFirst());
    }

    /// A native library is about to be loaded, by this class.
    static void loads(@Nullable Class<?> from, Object file) {
        if (from == null || !isHarmless(from)) {
            refuse(UnsatisfiedLinkError::new, NATIVE, file);
        }
    }

    public static void loadLibrary0(Object runtime, @Nullable Object from, Object name) {
        loads((Class<?>) from, name);
    }

    private static boolean isHarmless(Class<?> from) {
        return isOfJdk(from) || HARMLESS.stream().anyMatch(from.getName()::startsWith);
    }

    /// Programs have no named modules here.
    static boolean isOfJdk(Class<?> type) {
        return type.getModule().isNamed();
    }

    /// SymbolLookup.libraryLookup
    public static void load(Object libraries, Object file) {
        if (!Path.of(file.toString()).startsWith(JDK)) {
            refuse(IllegalArgumentException::new, NATIVE, file);
        }
    }

    /// Linker.downcallHandle. The JDK draws texts with it.
    public static void downcallHandle0(Object linker, Object function, Object options) {
        Class<?> caller =
                STACK.walk(frames ->
                        frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                                .filter(type ->
                                        BETWEEN.stream().noneMatch(type.getName()::startsWith))
                                .findFirst()
                                .orElse(Refusals.class));
        if (!isOfJdk(caller)) {
            refuse(
                    UnsupportedOperationException::new,
                    "%s calls a native function, which is beyond virtual time: it could reach the real machine, and would not follow the seed. Use the Java variant, if there is one",
                    caller.getName());
        }
    }

    /// Diagnostic commands that write files, or load code.
    public static void invoke(Object bean, Object command, Object values, Object types) {
        if (WRITING.matcher(command.toString()).matches()) {
            refuse(
                    UnsupportedOperationException::new,
                    "the diagnostic command %s would act on the JVM that all simulated processes share",
                    command);
        }
    }

    public static void attachVirtualMachine(Object provider, Object machine) throws IOException {
        refuse(
                IOException::new,
                "the JVM %s cannot be attached to in virtual time: it is no process of the simulation",
                machine);
    }

    private static <X extends Throwable> void refuse(
            Function<String, X> thrown, String why, Object what) throws X {
        Simulation simulation = Simulation.inside();
        if (simulation != null) {
            String said = why.formatted(what);
            simulation.world.log("refused: " + said);
            throw thrown.apply(said);
        }
    }
}
