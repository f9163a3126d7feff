package dev.ordeal.nemesis.cluster;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Ordeal's own log. It goes to SLF4J, with its placeholders, and nowhere in a project that does not have SLF4J. Our libraries do not
/// bring it, because Commons Logging and others would then send the project's logs there, where no provider takes them.
///
/// SLF4J starts with the first message, because that costs a short run more than most of its other work.
public record ToolLog(Class<?> source) {
    public void debug(String format, @Nullable Object... arguments) {
        if (OptionalLibraries.SLF4J.found()) {
            LoggerFactory.getLogger(source).debug(format, arguments);
        }
    }

    public void info(String format, @Nullable Object... arguments) {
        if (OptionalLibraries.SLF4J.found()) {
            LoggerFactory.getLogger(source).info(format, arguments);
        }
    }

    public void warn(String format, @Nullable Object... arguments) {
        if (OptionalLibraries.SLF4J.found()) {
            LoggerFactory.getLogger(source).warn(format, arguments);
        }
    }

    public void error(String format, @Nullable Object... arguments) {
        if (OptionalLibraries.SLF4J.found()) {
            LoggerFactory.getLogger(source).error(format, arguments);
        }
    }
}
