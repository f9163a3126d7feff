package dev.ordeal.nemesis.ssh;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The variables that nodes inherit on a host: those of the user's login shell, without those of the SSH session.
final class LoginVariables {
    /// Prints the variables of a login shell, each followed by a zero byte; nothing if its profile fails or hangs. The shell gets its
    /// command as input, and writes to a file, because that works in all common shells, whatever the profile prints.
    static final String PRINT =
            """
            export ORDEAL_VARIABLES_FILE="$PWD/login-variables"
            : > login-variables
            (cd && echo 'cat /proc/self/environ > "$ORDEAL_VARIABLES_FILE"' | timeout -k 1 20 "${SHELL:-sh}" -l > /dev/null 2>&1) || true
            cat login-variables
            rm login-variables
            """;

    private static final Pattern SESSION_VARIABLE =
            Pattern.compile("SSH_.*|XDG_.*|DBUS_.*|(OLD)?PWD|SHLVL|_|ORDEAL_VARIABLES_FILE");

    private LoginVariables() {}

    /// @param assignments each as `NAME=VALUE`
    static Map<String, String> parse(List<String> assignments) {
        Map<String, String> variables = RemoteHost.parseVariables(assignments);
        variables.keySet().removeIf(SESSION_VARIABLE.asMatchPredicate());
        return variables;
    }

    /// Adds the output of [#PRINT] to the variables that a plain SSH command gets. The login shell's `PATH` comes first. Directories
    /// that only the other has follow it, because `/etc/profile` may have dropped what `.bashrc` added.
    static Map<String, String> merge(Map<String, String> ofCommand, String printed) {
        Map<String, String> all = parse(List.of(printed.split("\0", -1)));
        ofCommand.forEach((name, value) ->
                all.merge(
                        name,
                        value,
                        (ofLogin, other) ->
                                name.equals("PATH") ? joinPaths(ofLogin, other) : ofLogin));
        return all;
    }

    private static String joinPaths(String first, String second) {
        return Stream.of((first + ":" + second).split(":", -1))
                .distinct()
                .collect(Collectors.joining(":"));
    }
}
