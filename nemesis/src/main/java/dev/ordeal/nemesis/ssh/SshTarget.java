package dev.ordeal.nemesis.ssh;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One entry of `--hosts`: `HOST[=ADDRESS][:/DIRECTORY]`.
///
/// @param destination as the `ssh` command takes it, such as an alias or `user@host`
/// @param address the IP address at which the other hosts reach this host; empty: the one at which its SSH server was reached
/// @param directory in which the run makes its own; empty: `$TMPDIR`, or else `/var/tmp`
public record SshTarget(String destination, Optional<String> address, String directory) {
    /// Holds the hosts of all runs in this JVM. They are a setting of the process, because plans name no host.
    public static final String PROPERTY = "ordeal.hosts";

    private static final String VARIABLE = "ORDEAL_HOSTS";
    private static final Pattern ENTRY =
            Pattern.compile(
                    "(?<host>[^-=\\s][^=\\s]*?)(?:=(?<address>[0-9A-Fa-f.:]+?))?(?::(?<directory>/[^/].*))?");

    /// What `ssh` would take for a name. An IPv6 address has a port only behind brackets.
    private static final Pattern WITH_PORT = Pattern.compile("([^:]+|[^:]*\\[.*]):\\d+");

    /// Parses entries with commas or line breaks between them.
    ///
    /// @throws IllegalArgumentException with a message for the user
    public static List<SshTarget> parseAll(String typed) {
        String list = joinLines(typed);
        List<SshTarget> targets =
                Stream.of(list.split(",", -1)).map(String::strip).map(SshTarget::parse).toList();
        if (targets.stream().map(SshTarget::destination).distinct().count() < targets.size()) {
            throw new IllegalArgumentException(
                    "the hosts \"%s\" name one twice: name it once, and it gets several nodes if there are more nodes than hosts"
                            .formatted(list));
        }
        return targets;
    }

    /// Turns a list with a host in each line into one with commas. It leaves out empty lines and `#` comments.
    public static String joinLines(String typed) {
        return typed.lines()
                .map(line -> line.replaceFirst("(^|\\s)#.*", "").replaceFirst(",\\s*$", "").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(","));
    }

    private static SshTarget parse(String typed) {
        Matcher entry = ENTRY.matcher(typed);
        if (!entry.matches()
                || !Stream.ofNullable(entry.group("address")).allMatch(IpAddresses::isLiteral)) {
            throw new IllegalArgumentException(
                    "a host must be a destination of ssh, such as db-a, admin@db-a or ssh://db-a:2222, optionally followed by =IP-ADDRESS and :/DIRECTORY, not \"%s\""
                            .formatted(typed));
        }
        if (WITH_PORT.matcher(entry.group("host")).matches()) {
            throw new IllegalArgumentException(
                    "ssh would take \"%s\" for the name of a host: to give a port, write ssh://%s, or set Port in your ssh configuration"
                            .formatted(entry.group("host"), typed));
        }
        return new SshTarget(
                entry.group("host"),
                Optional.ofNullable(entry.group("address")),
                Optional.ofNullable(entry.group("directory")).orElse(""));
    }

    /// Returns the hosts of this process as the user has written them: in [#PROPERTY], or else in the variable `ORDEAL_HOSTS`.
    public static Optional<String> findSetting() {
        return Optional.ofNullable(System.getProperty(PROPERTY, System.getenv(VARIABLE)))
                .filter(typed -> !typed.isBlank());
    }

    /// Returns the hosts of this process.
    ///
    /// @throws IllegalArgumentException if there are none, or they cannot be parsed
    public static List<SshTarget> requireConfigured() {
        return parseAll(
                findSetting()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the cluster ssh needs hosts: add --hosts a,b,c, or -D%s=a,b,c for a Java test, or set %s"
                                                .formatted(PROPERTY, VARIABLE))));
    }
}
