package dev.ordeal.checker.failure;

import dev.ordeal.checker.failure.Frame.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the stack traces of the JVM. Of a chain, it reads the deepest cause that passed through the program's own code.
final class JvmTraces {
    private static final Pattern CALL =
            Pattern.compile("\\s+at (?:[^\\s(]*/)?([^\\s(/]+\\.[^\\s(/]+)\\([^()]*\\).*");
    private static final Pattern EXCEPTION =
            Pattern.compile(
                    "(?:^|\\s)((?<=in thread \"[^\"]{0,99}\" |Caused by: )[A-Z][\\w$]*|(?:[a-z_]\\w*\\.)*[A-Z][\\w$]*(?:Exception|Error|Throwable)|(?:[a-z_]\\w*\\.)+[A-Z][\\w$]*)(?:: (.*)|:?$)");
    private static final String CAUSED_BY = "Caused by: ";

    /// The compiler numbers lambdas and anonymous classes in the order of the source.
    private static final Pattern GENERATED = Pattern.compile("lambda\\$|\\$\\d+");

    private static final Pattern RUNTIME =
            Pattern.compile(
                    "^(java|javax|jakarta|jdk|sun|com\\.sun|kotlinx?|scala|clojure|groovy)\\.|\\$\\$|\\$Proxy");

    /// A frame does not say which jar it is from, so these are known by their packages.
    private static final Pattern LIBRARY =
            Pattern.compile(
                    "(com\\.(google|fasterxml|mysql|zaxxer|mongodb|rabbitmq)|io\\.(netty|grpc|lettuce|vertx|undertow)"
                            + "|org\\.(springframework|hibernate|postgresql|mariadb|h2|sqlite|slf4j|junit|assertj|jooq|eclipse)"
                            + "|org\\.apache\\.(commons|logging|catalina|coyote|tomcat|http|hc|kafka\\.(clients|common))"
                            + "|ch\\.qos|redis\\.clients|okhttp3|reactor)\\.|.*\\.(shaded|thirdparty)\\.");

    private static final int MAX_MESSAGE_LINES = 10;

    private JvmTraces() {}

    static Optional<StackTrace> at(List<String> lines, int firstCall) {
        if (!CALL.matcher(lines.get(firstCall)).matches()) {
            return Optional.empty();
        }
        int start = firstCall - 1;
        while (start >= 0 && !EXCEPTION.matcher(lines.get(start)).find()) {
            if (firstCall - start-- >= MAX_MESSAGE_LINES) {
                return Optional.empty();
            }
        }
        if (start < 0) {
            return Optional.empty();
        }
        StackTrace chosen = single(lines, start);
        while (chosen.endLine() < lines.size()
                && lines.get(chosen.endLine()).startsWith(CAUSED_BY)) {
            StackTrace cause = single(lines, chosen.endLine());
            boolean saysMore = cause.hasOwnFrame() || !chosen.hasOwnFrame();
            chosen = (saysMore ? cause : chosen).spanning(start, cause.endLine());
        }
        return Optional.of(chosen);
    }

    private static StackTrace single(List<String> lines, int start) {
        int line = start + 1;
        for (int i = line; i < Math.min(lines.size(), start + 1 + MAX_MESSAGE_LINES); i++) {
            if (CALL.matcher(lines.get(i)).matches() || lines.get(i).startsWith(CAUSED_BY)) {
                line = i;
                break;
            }
        }
        List<Frame> frames = new ArrayList<>();
        boolean isSuppressed = false;
        for (; line < lines.size() && isIndented(lines.get(line)); line++) {
            isSuppressed |= lines.get(line).contains("Suppressed: ");
            Matcher call = CALL.matcher(lines.get(line));
            if (call.matches() && !isSuppressed) {
                frames.add(frame(call.group(1)));
            }
        }
        Matcher exception = EXCEPTION.matcher(lines.get(start));
        if (!exception.find()) {
            return new StackTrace(start, line, "exception", "", frames);
        }
        String message = Objects.requireNonNullElse(exception.group(2), "");
        return new StackTrace(start, line, exception.group(1), message, frames);
    }

    private static boolean isIndented(String line) {
        return line.startsWith(" ") || line.startsWith("\t");
    }

    private static Frame frame(String method) {
        return new Frame(GENERATED.matcher(method).replaceAll(""), "", origin(method));
    }

    private static Origin origin(String method) {
        if (RUNTIME.matcher(method).find()) {
            return Origin.RUNTIME;
        }
        return LIBRARY.matcher(method).lookingAt() ? Origin.LIBRARY : Origin.OWN;
    }
}
