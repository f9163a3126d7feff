package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The method that simulates a system call. It has the call's name, and takes the thread and then the call's arguments in Linux's order: an
/// `int` for a C `int`, a `long` for a pointer, size or offset. It may leave out the last ones.
final class Handler {
    private static final MethodType UNIFORM =
            MethodType.methodType(
                    Result.class,
                    Object.class,
                    LinuxThread.class,
                    long.class,
                    long.class,
                    long.class,
                    long.class,
                    long.class,
                    long.class);

    /// A call may have another class in an image.
    private static final Map<Class<?>, Map<SystemCall, Handler>> FOUND = new HashMap<>();

    private final MethodHandle method;

    private Handler(Method found) {
        try {
            MethodHandle exact = MethodHandles.lookup().unreflect(found);
            int taken = exact.type().parameterCount();
            List<Class<?>> leftOut = UNIFORM.dropParameterTypes(0, taken).parameterList();
            method =
                    MethodHandles.explicitCastArguments(
                            MethodHandles.dropArguments(exact, taken, leftOut), UNIFORM);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    static Handler of(SystemCall call, Class<?> handlers) {
        return FOUND.computeIfAbsent(handlers, each -> new EnumMap<>(SystemCall.class))
                .computeIfAbsent(call, each -> new Handler(find(call, handlers)));
    }

    private static Method find(SystemCall call, Class<?> handlers) {
        List<Method> named =
                Arrays.stream(handlers.getMethods())
                        .filter(method -> method.getName().equals(call.toString()))
                        .toList();
        if (named.size() != 1) {
            throw new IllegalStateException(handlers + " needs exactly one public method " + call);
        }
        return named.getFirst();
    }

    Result call(Object handlers, LinuxThread thread) {
        long[] args = thread.arguments;
        try {
            return (Result)
                    method.invokeExact(
                            handlers, thread, args[0], args[1], args[2], args[3], args[4], args[5]);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable checked) {
            throw new IllegalStateException(checked);
        }
    }
}
