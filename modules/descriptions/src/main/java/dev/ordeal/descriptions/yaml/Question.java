package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.http.Http;
import dev.ordeal.descriptions.http.Tls;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A question about a node: a request to an address, which is answered yes with a status from 200 to 299, or a program, which is
/// started on the node's machine and answers yes with exit code 0.
///
/// @param host the header `Host` of a request; empty: its address
/// @param tls for a URL with `https`
record Question(boolean isUrl, List<Template> words, UserCommands commands, String host, Tls tls) {
    /// A program may need longer to start than a node to answer.
    private static final Duration PROGRAM_WAIT = Duration.ofSeconds(2);

    /// The exit code of a shell that does not find a program.
    private static final int NOT_FOUND = 127;

    Question(boolean isUrl, List<Template> words, UserCommands commands) {
        this(isUrl, words, commands, "", Tls.DEFAULT);
    }

    Question withHost(String other) {
        return new Question(isUrl, words, commands, other, tls);
    }

    Duration patience(Duration timeout) {
        return !isUrl && timeout.compareTo(PROGRAM_WAIT) < 0 ? PROGRAM_WAIT : timeout;
    }

    /// The text that came with the answer yes; empty if the answer is no.
    ///
    /// @param node as seen from this machine
    /// @throws IOException if there is no answer
    Optional<String> ask(Placement node, Duration timeout) throws IOException {
        if (isUrl) {
            Http.Answer answer = request(node, timeout);
            return answer.isSuccess() ? Optional.of(answer.body()) : Optional.empty();
        }
        List<String> command = command(node);
        return answer(command, commands.onNode(node.id(), command, timeout));
    }

    /// Asks for work to be done, and returns the response or all that the program has printed.
    ///
    /// @throws IOException if the answer is no, with the reason
    String run(Placement node, Duration timeout) throws IOException {
        if (isUrl) {
            Http.Answer answer = request(node, timeout);
            if (!answer.isSuccess()) {
                throw new IOException(node.id() + " answered with HTTP " + answer.status());
            }
            return answer.body();
        }
        List<String> command = command(node);
        Shell.Exit exit = commands.onNode(node.id(), command, timeout);
        String printed = (exit.output() + "\n" + exit.errors()).strip();
        if (answer(command, exit).isEmpty()) {
            throw new IOException(
                    "exit code " + exit.code() + (printed.isEmpty() ? "" : ": " + printed));
        }
        return printed;
    }

    private List<String> command(Placement node) {
        Placement seen = commands.seen(node);
        return Template.command(words, seen, seen);
    }

    private Http.Answer request(Placement node, Duration timeout) throws IOException {
        String url = words.getFirst().fill(node);
        try {
            return Http.probe(URI.create(url), host, tls, timeout);
        } catch (IllegalArgumentException e) {
            throw new IOException("\"" + url + "\" is no address: " + e.getMessage(), e);
        }
    }

    /// The output of a program that ends with exit code 0.
    static Optional<String> answer(List<String> command, Shell.Exit exit) throws IOException {
        if (exit.code() == Shell.Exit.TIMED_OUT) {
            throw new IOException(
                    String.join(" ", command)
                            + " did not end in time: it must not wait for anything, such as a password or an election");
        }
        if (exit.code() == NOT_FOUND) {
            throw new IOException(
                    command.getFirst() + " cannot be started: " + exit.errors().strip());
        }
        return exit.code() == 0 ? Optional.of(exit.output().strip()) : Optional.empty();
    }
}
