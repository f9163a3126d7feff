package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.SyncDockerCmd;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Wraps a client of docker-java, so that each command with a single response goes through [EngineCalls]. It works on the library's
/// interfaces, because Testcontainers brings its own implementation. Commands that stream, such as a build, return at once, and their
/// callers limit the wait.
final class GuardedClient {
    /// How often a question is asked while the engine answers with an internal error.
    private static final int QUESTION_ATTEMPTS = 3;

    private static final Pattern QUESTION = Pattern.compile("(inspect|list|version|info).*");

    /// The first has consumed its input when it fails, and the engine refuses a repetition of the second. The third would create two
    /// networks with one name, which no container can join.
    private static final Set<String> UNREPEATABLE =
            Set.of("copyArchiveToContainerCmd", "connectToNetworkCmd", "createNetworkCmd");

    private final EngineCalls calls;

    private GuardedClient(EngineCalls calls) {
        this.calls = calls;
    }

    static DockerClient of(DockerClient docker, EngineCalls calls) {
        calls.pingWith(() -> docker.versionCmd().exec());
        GuardedClient guard = new GuardedClient(calls);
        return proxy(
                DockerClient.class,
                (client, factory, arguments) -> {
                    Object result = invoke(docker, factory, arguments);
                    return result instanceof SyncDockerCmd<?> command
                            ? guard.wrap(command, factory)
                            : result;
                });
    }

    private Object wrap(SyncDockerCmd<?> command, Method factory) {
        return proxy(
                factory.getReturnType(),
                (wrapper, method, arguments) -> {
                    if (method.getName().equals("exec")) {
                        return execute(command, factory.getName());
                    }
                    Object result = invoke(command, method, arguments);
                    return isSame(result, command) ? wrapper : result;
                });
    }

    @SuppressWarnings("ReferenceEquality") // The setters of a command return the command itself.
    private static boolean isSame(@Nullable Object result, Object command) {
        return result == command;
    }

    /// @param name of the client's method, such as `killContainerCmd`
    private @Nullable Object execute(SyncDockerCmd<?> command, String name) throws IOException {
        String what =
                name.replaceFirst("Cmd$", "").replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
        for (int attempt = 1; ; attempt++) {
            try {
                Object response =
                        UNREPEATABLE.contains(name)
                                ? calls.once(what, command::exec)
                                : calls.repeating(what, command::exec);
                return response instanceof InputStream body ? calls.guard(what, body) : response;
            } catch (InternalServerErrorException e) {
                if (attempt == QUESTION_ATTEMPTS || !QUESTION.matcher(name).matches()) {
                    throw e;
                }
            }
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object invoke(
            Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
