package dev.ordeal.junit;

import dev.ordeal.virtual.world.Steps;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/// Runs one seed in another JVM. What fails there runs once more, in a third JVM: a failure that depends on more than the seed is no result.
final class Repeatable implements InvocationInterceptor {
    private final long seed;
    private final Ordeal ordeal;
    private final OrdealTest annotation;
    private List<Path> classPath = List.of();
    private @Nullable Request request;
    private @Nullable Reply reply;

    Repeatable(long seed, Ordeal ordeal, OrdealTest annotation) {
        this.seed = seed;
        this.ordeal = ordeal;
        this.annotation = annotation;
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context) {
        invocation.skip(); // The other JVM calls it.
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context) {
        invocation.skip();
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        invocation.skip();
        Reply replied;
        try {
            Path folder = ordeal.folder().toAbsolutePath();
            Request.Test test = Request.Test.of(context, folder.resolveSibling("temporary"));
            request = new Request(test, seed, folder.toString(), null, annotation.races(), false);
            classPath = VirtualJvm.classPath(context);
            String debugger = VirtualJvm.FIRST.waitsFor();
            if (!debugger.isEmpty()) {
                System.out.println(debugger);
            }
            replied = VirtualJvm.FIRST.run(classPath, request);
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "repeatable = true needs the library dev.ordeal:ordeal-virtual among the dependencies of the tests",
                    e);
        }
        reply = replied;
        replied.printed().forEach(System.out::println);
        replied.checks().forEach(ordeal::expectCheck);
        if (replied.failure() != null) {
            Throwable thrown = replied.failure().here();
            if (thrown instanceof TestAbortedException) {
                throw thrown;
            }
            String story = confirm();
            if (story.isEmpty()) {
                throw thrown;
            }
            if (thrown instanceof AssertionError) {
                throw replied.failure().saying(story).here();
            }
            thrown.addSuppressed(new AssertionFailedError(story));
            throw thrown;
        }
    }

    private static String story(Reply reply) {
        List<String> lines = new ArrayList<>();
        if (reply.race() != null) {
            lines.add("data race: " + reply.race());
        }
        if (!reply.interleaving().isEmpty()) {
            lines.add("the last accesses to shared memory:");
            reply.interleaving().forEach(line -> lines.add("  " + line));
        }
        return String.join(System.lineSeparator(), lines);
    }

    Reply reply() {
        if (reply == null) {
            throw new IllegalStateException("the test has not run");
        }
        return reply;
    }

    /// Runs the seed once more, and says what its threads did to each other; empty if they did nothing.
    ///
    /// If the seed runs differently there, the test ends as undecided.
    String confirm() {
        if (request == null) {
            return "";
        }
        Path again = ordeal.folder().resolve("again");
        Reply second =
                VirtualJvm.SECOND.run(
                        classPath, request.explaining().with(seed, again.toString(), null));
        if (second.trace() == reply().trace()) {
            return story(second);
        }
        Path one = ordeal.folder().resolve("steps.txt");
        Path other = again.resolve("steps.txt");
        VirtualJvm.FIRST.run(classPath, request.with(seed, request.folder(), one.toString()));
        VirtualJvm.SECOND.run(classPath, request.with(seed, again.toString(), other.toString()));
        Optional<Steps.Difference> difference = Steps.difference(one, other);
        String message =
                "seed %s: UNDECIDED: it failed, but ran differently in another JVM, so it depends on something that the seed does not control%n%s"
                        .formatted(
                                seed,
                                difference
                                        .map(Object::toString)
                                        .orElse("the difference did not show again"));
        if (annotation.undecided() == OrdealTest.Undecided.ABORTS) {
            throw new TestAbortedException(message);
        }
        throw new AssertionFailedError(message);
    }
}
