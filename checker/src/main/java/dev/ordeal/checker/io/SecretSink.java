package dev.ordeal.checker.io;

import java.util.List;
import java.util.Optional;

/// Receives what a run sends, prints and keeps, and picks out the secrets, which reports must mask. Thread-safe.
public interface SecretSink {
    /// For a cluster about which nothing is reported.
    SecretSink NONE =
            new SecretSink() {
                @Override
                public void addHeader(String name, String value) {}

                @Override
                public void addVariable(String name, String value) {}

                @Override
                public void addKept(String name, String value) {}

                @Override
                public void addText(String text) {}
            };

    /// Adds a header of an HTTP request or response.
    void addHeader(String name, String value);

    /// Adds a value that is secret if its name says so.
    void addVariable(String name, String value);

    /// Adds a value that a log-in or an operator's step keeps. It is also secret if it looks random, unless its name calls it an id.
    void addKept(String name, String value);

    /// Adds the values that a path, a body or the output of a command labels as secrets.
    void addText(String text);

    /// Returns the sink for the commands and variables with which nodes are started; empty if their secrets are known already.
    default Optional<SecretSink> forSettings() {
        return Optional.empty();
    }

    /// Adds the secrets in a command line: those after an option, and those in a word such as `DB_PASSWORD=…`.
    default void addCommand(List<String> words) {
        addText(String.join(" ", words));
        if (words.stream().anyMatch(word -> word.contains(" "))) {
            // Only quotes show where a password with spaces ends.
            addText("'" + String.join("' '", words) + "'");
        }
        for (String word : words) {
            String[] assignment = word.replaceFirst("^--[\\w-]+=(?=\\w+=)", "").split("=", 2);
            if (assignment.length == 2 && assignment[0].matches("[\\w.-]+")) {
                addVariable(assignment[0], assignment[1]);
            }
        }
    }
}
