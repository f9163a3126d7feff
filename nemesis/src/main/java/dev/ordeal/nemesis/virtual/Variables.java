package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The variables that a simulated machine passes on to its programs. One more moves what a program has in memory, and that can give another run.
public final class Variables {
    /// The variables that programs do not inherit, because they describe the user's session. Maven exports its command line, which
    /// differs between a test and its replay.
    private static final Pattern OF_SESSION =
            Pattern.compile(
                    """
                    LANG | LANGUAGE | LC_.* | TZ | PWD | OLDPWD | SHLVL | _ | HOSTNAME | MAIL | PS1 | LS_COLORS | ORDEAL_.*
                    | TERM.* | COLUMNS | LINES | COLORTERM | COLORFGBG | GPG_TTY | TMUX.* | STY | WINDOW | ZELLIJ.*
                    | (GNOME|KONSOLE|KITTY|ALACRITTY|WEZTERM|GHOSTTY|VTE|WT|VSCODE|STARSHIP|ATUIN|DIRENV)_.* | WSL_INTEROP
                    | DISPLAY | WAYLAND.* | WINDOWID | XAUTHORITY | XDG_.* | DBUS_.* | SESSION_MANAGER | DESKTOP_.* | SSH_.* | SUDO_.*
                    | INVOCATION_ID | JOURNAL_STREAM | SYSTEMD_EXEC_PID | MANAGERPID
                    | (GITHUB|RUNNER|CI|BUILD|GITLAB|BUILDKITE|CIRCLE|JENKINS)_.* | MAVEN_CMD_LINE_ARGS
                    """,
                    Pattern.COMMENTS);

    private static final String USUAL_PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// Keeps OpenSSL, BoringSSL and AWS-LC from `rdrand` and `rdseed`, whose numbers no seed decides.
    private static final String WITHOUT_PROCESSORS_CHANCE = "~0x4000000000000000:~0x40000";

    private Variables() {}

    /// Those of the user that reach the programs of a system.
    public static Map<String, String> inherited(TestedSystem system, Map<String, String> users) {
        if (system instanceof SelfContained) {
            return ClusterException.attempt(
                    "read the PATH", () -> fixed(users, system.name(), "/java"));
        }
        return system.inheritedVariables()
                .map(names -> named(users, names))
                .orElseGet(() -> withoutSession(users));
    }

    /// For a program of the user. If the system names the variables that it needs, the others are the same for all users.
    ///
    /// @param program the first word of its command; its directory is on the `PATH`
    public static Map<String, String> of(
            TestedSystem system, Map<String, String> users, String program) {
        if (system.inheritedVariables().isEmpty()) {
            return withoutSession(users);
        }
        String path =
                ClusterException.attempt(
                                        "find " + program,
                                        () ->
                                                unusual(
                                                        users.getOrDefault("PATH", USUAL_PATH),
                                                        program))
                                .map(found -> found.getParent() + ":")
                                .orElse("")
                        + USUAL_PATH;
        Map<String, String> variables = withoutSession(Map.of("HOME", "/tmp", "PATH", path));
        variables.putAll(inherited(system, users));
        return variables;
    }

    /// For a program in an image, which has none of the user's.
    static Map<String, String> inImage() {
        return Map.of("OPENSSL_ia32cap", WITHOUT_PROCESSORS_CHANCE);
    }

    private static Map<String, String> named(Map<String, String> users, List<String> names) {
        Map<String, String> variables = new TreeMap<>(users);
        variables.keySet().retainAll(names);
        return variables;
    }

    /// For a program of the user, which may need any.
    static Map<String, String> withoutSession(Map<String, String> users) {
        Map<String, String> variables = new TreeMap<>(users);
        variables.keySet().removeIf(each -> OF_SESSION.matcher(each).matches());
        variables.putAll(Map.of("LANG", "C.UTF-8", "TZ", "UTC"));
        variables.putIfAbsent("OPENSSL_ia32cap", WITHOUT_PROCESSORS_CHANCE);
        return variables;
    }

    /// For a [self-contained][dev.ordeal.nemesis.system.SelfContained] system. Only those stay by which users set its options: `ETCD_…` for
    /// etcd, and `JAVA_TOOL_OPTIONS`.
    ///
    /// @param program the first word of its command
    static Map<String, String> fixed(Map<String, String> users, String system, String program)
            throws IOException {
        String own = system.toUpperCase(Locale.ROOT) + "_";
        Map<String, String> variables = new TreeMap<>(users);
        variables.keySet().removeIf(each -> !each.startsWith(own) && !isOfJvms(each, program));
        variables.put("HOME", "/tmp");
        String path = users.getOrDefault("PATH", USUAL_PATH);
        variables.put("PATH", unusual(path, program).isEmpty() ? USUAL_PATH : path);
        return withoutSession(variables);
    }

    private static boolean isOfJvms(String name, String program) {
        return program.endsWith("/java") && name.matches("JAVA_TOOL_OPTIONS|(JDK)?_JAVA_OPTIONS");
    }

    /// Where the user's `PATH` leads, unless the usual one leads to the same program.
    private static Optional<Path> unusual(String users, String program) throws IOException {
        Optional<Path> wanted = Command.find(program, users);
        Optional<Path> usual = Command.find(program, USUAL_PATH);
        boolean isUsual =
                wanted.isEmpty()
                        || (usual.isPresent() && Files.isSameFile(wanted.get(), usual.get()));
        return isUsual ? Optional.empty() : wanted;
    }
}
