package dev.ordeal.junit;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.nemesis.system.DefinesFaults;
import dev.ordeal.nemesis.system.DescribedRequests;
import dev.ordeal.nemesis.system.HttpStatuses;
import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RepeatedRequests;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.WrittenTest;
import dev.ordeal.workloads.workload.JavaTest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Lays the parts of a test over a system. The result is a proxy, because it must have the same facets as that system, whichever
/// they are.
record SystemOverlay(TestedSystem system, TestParts parts) implements InvocationHandler {

    /// These facets describe what the system's own client does.
    private static final List<Class<?>> FACETS_OF_CLIENT =
            List.of(
                    ClientSessions.class,
                    DescribedRequests.class,
                    HttpStatuses.class,
                    NodeEvidence.class,
                    RepeatedRequests.class);

    static TestedSystem apply(TestedSystem system, TestParts parts) {
        Set<Class<?>> facets =
                new LinkedHashSet<>(
                        List.of(
                                TestedSystem.class,
                                JavaTest.class,
                                WrittenTest.class,
                                DefinesFaults.class));
        addFacets(system.getClass(), facets);
        if (parts.client != null) {
            FACETS_OF_CLIENT.forEach(facets::remove);
        }
        return (TestedSystem)
                Proxy.newProxyInstance(
                        SystemOverlay.class.getClassLoader(),
                        facets.toArray(Class<?>[]::new),
                        new SystemOverlay(system, parts));
    }

    /// Adds the interfaces of a type by which Ordeal may know it.
    private static void addFacets(Class<?> type, Set<Class<?>> facets) {
        boolean isKnown =
                type == AutoCloseable.class
                        || (type.getName().startsWith("dev.ordeal.")
                                && Modifier.isPublic(type.getModifiers()));
        if (type.isInterface() && isKnown) {
            facets.add(type);
        }
        for (Class<?> implemented : type.getInterfaces()) {
            addFacets(implemented, facets);
        }
        if (type.getSuperclass() != null) {
            addFacets(type.getSuperclass(), facets);
        }
    }

    @SuppressWarnings("ReferenceEquality") // The proxy's equals() is this method.
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
            throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        if (method.equals(Object.class.getMethod("equals", Object.class))) {
            return proxy == arguments[0];
        }
        if (method.getDeclaringClass() == JavaTest.class) {
            return call(parts, method, arguments);
        }
        if (method.getDeclaringClass() == WrittenTest.class) {
            return call(Objects.requireNonNull(parts.written), method, arguments);
        }
        if (method.equals(TestedSystem.class.getMethod("claims"))) {
            return parts.adjustClaims(system.claims());
        }
        if (method.getDeclaringClass() == DefinesFaults.class) {
            return parts.addFaultsTo(DefinesFaults.of(system));
        }
        Optional<Object> ofClient =
                parts.client == null
                        ? Optional.empty()
                        : answerForClient(parts.client, method, arguments);
        if (ofClient.isPresent()) {
            return ofClient.get();
        }
        // Methods such as inVirtualTime() return a variant of the system, which needs the test's
        // parts too.
        Object result = call(system, method, arguments);
        return result instanceof TestedSystem variant ? apply(variant, parts) : result;
    }

    /// Answers the methods that depend on the client; empty for all others.
    private static Optional<Object> answerForClient(
            TestClient<?> client, Method method, Object[] arguments) throws Exception {
        Class<?>[] types = method.getParameterTypes();
        return switch (method.getName()) {
            // Attached systems also open links.
            case "open" ->
                    types[0] == Placement.class
                            ? Optional.of(client.open((Placement) arguments[0]))
                            : Optional.empty();
            case "prepare" -> {
                if (types.length == 0 || types[0] != Client.class) {
                    yield Optional.empty();
                }
                ((TestClient<?>.Session) arguments[0]).runSetups();
                yield Optional.of(true);
            }
            case "clientLibraries" -> Optional.of(List.of());
            case "hasRisingRevisions" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    private static @Nullable Object call(Object target, Method method, Object[] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
