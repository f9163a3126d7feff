package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTSYS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Structs;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.sockets.SocketOption;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The C compiler compares each number of `kernel.abi` with the headers of the machine. With `-Dos.arch` and `-Dordeal.cc`, a cross
/// compiler does it for the other architecture.
@Tag("landing")
final class AbiIT {
    private static final Path SOURCES = Path.of("src/main/java/dev/ordeal/virtual/kernel/abi");

    @TempDir private Path directory;

    @Test
    void constants() throws Exception {
        List<String> assertions = new ArrayList<>();
        try (Stream<Path> sources = Files.list(SOURCES)) {
            for (Path source : sources.toList()) {
                String name = source.getFileName().toString().replace(".java", "");
                for (Field constant :
                        numbers(Class.forName(Structs.class.getPackageName() + "." + name))) {
                    assertions.add(same(constant.getName(), constant.getLong(null)));
                }
            }
        }
        compile(assertions);
    }

    @Test
    void layouts() throws Exception {
        List<String> assertions = new ArrayList<>();
        for (Class<?> struct : Structs.class.getClasses()) {
            String type = typeInC(struct.getSimpleName());
            for (Field field : numbers(struct)) {
                String member = field.getName().toLowerCase(Locale.ROOT);
                String expression =
                        member.equals("size")
                                ? "sizeof(%s)".formatted(type)
                                : "offsetof(%s, %s)".formatted(type, member);
                assertions.add(same(expression, field.getLong(null)));
            }
        }
        compile(assertions);
    }

    @Test
    void socketOptions() throws Exception {
        compile(
                Stream.of(SocketOption.values())
                        .map(option ->
                                same(option.name().replace("IPV6_MCAST", "MCAST"), option.number))
                        .toList());
    }

    @Test
    void errors() throws Exception {
        compile(
                Stream.of(Errno.values())
                        .filter(errno -> errno.number < ERESTARTSYS.number)
                        .map(errno -> same(errno.name(), errno.number))
                        .toList());
    }

    /// The headers of Linux 5.19 end with `set_mempolicy_home_node`.
    @Test
    void systemCalls() throws Exception {
        List<String> assertions = new ArrayList<>();
        for (SystemCall call : SystemCall.values()) {
            boolean mayLack =
                    !call.exists() || call.number > SystemCall.SET_MEMPOLICY_HOME_NODE.number;
            String assertion = same("__NR_" + call, call.number);
            assertions.add(
                    mayLack ? "#ifdef __NR_%s\n%s\n#endif".formatted(call, assertion) : assertion);
        }
        compile(assertions);
    }

    private static List<Field> numbers(Class<?> type) {
        return Stream.of(type.getFields())
                .filter(field -> Modifier.isStatic(field.getModifiers()))
                .filter(field -> field.getType().isPrimitive())
                .toList();
    }

    private static String typeInC(String name) {
        if (name.startsWith("Elf64")) {
            return name.replace("Elf64", "Elf64_");
        }
        String snake = name.replaceAll("(?<=.)[A-Z]", "_$0").toLowerCase(Locale.ROOT);
        return snake.equals("siginfo") ? "siginfo_t" : "struct " + snake;
    }

    private static String same(String expression, long value) {
        return "_Static_assert((int) (long) (%1$s) == %2$s, \"%1$s\");"
                .formatted(expression, (int) value);
    }

    private void compile(List<String> assertions) throws IOException, InterruptedException {
        assertThat(assertions).hasSizeGreaterThan(50);
        Path source = Files.write(directory.resolve("abi.c"), assertions);
        Process compiler =
                new ProcessBuilder(
                                System.getProperty("ordeal.cc", "cc"),
                                "-fsyntax-only",
                                "-include",
                                "src/test/c/abi.h",
                                source.toString())
                        .redirectErrorStream(true)
                        .start();
        List<String> complaints = compiler.inputReader().lines().toList();
        assertThat(compiler.waitFor()).as(String.join("\n", complaints)).isZero();
    }
}
