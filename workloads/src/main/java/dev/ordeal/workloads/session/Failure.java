package dev.ordeal.workloads.session;

import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.workloads.run.control.RunException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;

public final class Failure {
    private Failure() {}

    /// Only [details][ClusterException#DETAIL] follow on lines of their own.
    public static String inOneLine(Throwable failure) {
        Throwable cause = unwrapped(failure);
        return switch (cause) {
            case FileSystemException file ->
                    "cannot write or read " + file.getFile() + " (" + reason(file) + ")";
            case IOException io -> oneLine(String.valueOf(io.getMessage())) + ": is the disk full?";
            case OutOfMemoryError memory ->
                    "Ordeal has run out of memory: give its JVM more, for example with JAVA_TOOL_OPTIONS=-Xmx4g";
            default ->
                    cause.getMessage() == null ? cause.toString() : withDetails(cause.getMessage());
        };
    }

    private static String withDetails(String message) {
        int details = message.indexOf(ClusterException.DETAIL);
        return details < 0
                ? oneLine(message)
                : oneLine(message.substring(0, details)) + message.substring(details);
    }

    /// The location of the details, ` (details: FILE)`; empty if the message of the failure was written for users.
    public static String where(Throwable failure, Path details) {
        return isForUsers(failure) ? "" : " (details: " + details + ")";
    }

    /// Writes the stack trace to a temporary file for the developers of Ordeal, and returns its location: ` (details: FILE)`.
    public static String details(Throwable failure, List<String> arguments) {
        try {
            Path details = Files.createTempFile("ordeal-failure-", ".txt");
            try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(details))) {
                out.printf("ordeal %s%n", String.join(" ", arguments));
                failure.printStackTrace(out);
            }
            return " (details: " + details + ")";
        } catch (IOException e) {
            return " (details could not be written: " + e.getMessage() + ")";
        }
    }

    public static String inOneLineWithDetails(Throwable failure, List<String> arguments) {
        String details = isForUsers(failure) ? "" : details(failure, arguments);
        return "ordeal: " + inOneLine(failure) + details;
    }

    public static boolean isForUsers(Throwable failure) {
        Throwable cause = unwrapped(failure);
        return cause instanceof ClusterException
                || cause instanceof InvalidSystemException
                || cause instanceof RecordException
                || cause instanceof RunException
                || cause instanceof HistoryFormatException
                || cause instanceof FileSystemException;
    }

    /// Whether this failure or one of its causes is a [RunException.Unanswered].
    public static boolean isUnanswered(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof RunException.Unanswered || (cause != null && isUnanswered(cause));
    }

    private static String reason(FileSystemException failure) {
        return switch (failure) {
            case NoSuchFileException missing -> "no such file or directory";
            case AccessDeniedException denied -> "permission denied";
            case FileAlreadyExistsException there -> "there is a file with this name";
            case NotDirectoryException file -> "it is not a directory";
            default -> Objects.requireNonNullElse(failure.getReason(), "input/output error");
        };
    }

    public static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof UncheckedIOException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    public static String oneLine(String text) {
        return String.join(
                " ", text.lines().map(String::strip).filter(it -> !it.isEmpty()).toList());
    }
}
