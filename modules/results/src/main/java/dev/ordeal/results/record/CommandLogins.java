package dev.ordeal.results.record;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The places where common commands take a password. Group 1 of each pattern is the password. A command may be written for a shell, or
/// as a list of words in JSON or in a log.
final class CommandLogins {
    /// What stands between two words.
    private static final String GAP = "[ \\t\"',\\\\]{1,8}+";

    private static final String WORD = "[^\\s\"',\\\\]++";
    private static final String WORD_START = "(?<![^\\s\"'\\[])";

    /// Further arguments of the same command.
    private static final String ARGUMENTS = "(?=[ \\t\"',\\\\])[^|;\\n]{0,400}?";

    /// The rest of a word, which may be in quotes. A variable or a placeholder is no password.
    private static final String PASSWORD =
            "(?!\\$[A-Za-z_{(]|\\{\\w+})((?<='[^'\\s]{0,80})[^'\\n]++(?=')|(?<=\"[^\"\\s]{0,80})[^\"\\\\\\n]++(?=\\\\?\")"
                    + "|[^\\s\"'\\\\]*[^\\s\"'\\\\,;`)\\]])";

    /// A password that is a word of its own. Without one, the next option follows, and the command asks for it.
    private static final String NEXT_WORD = GAP + "(?!-|[\\d.]+:\\d+)" + PASSWORD;

    /// `USER:PASSWORD`, but neither the `UID:GID` of a container nor a URL.
    private static final String LOGIN =
            "(?!\\d+:\\d+\\b)[\\w.@+-]{0,80}:(?!//|nogroup\\b)" + PASSWORD;

    /// Finds quickly whether one of the places may be in a text.
    static final Pattern HINT =
            Pattern.compile(
                    "[\\s\"']--?[A-Za-z]|^--?[a-z]|addauth|sqlplus|@tcp\\(|ctl\\b|vault|-cli\\b|alias");

    static final List<Pattern> PLACES =
            Stream.of(
                            // curl, etcdctl, skopeo and many others.
                            WORD_START
                                    + "(?:-[a-zA-Z]{0,5}u|-U|--(?:proxy-|basic-|src-|dest-)?(?:user|username|auth|creds|credentials|login))(?:=\\\\?[\"']?|"
                                    + GAP
                                    + ")"
                                    + LOGIN,
                            option("curl", "-[uU]") + "[\"']?" + LOGIN,
                            // An API key in place of the user.
                            option("curl", "(?:-u|--user=?)")
                                    + "(?:"
                                    + GAP
                                    + ")?([\\w.-]{12,}):(?![^\\s\"'\\\\,\\]])",
                            option("https?|xh", "-a") + GAP + LOGIN,
                            option("ab", "-[AP]") + GAP + LOGIN,
                            option("lftp", "-u") + GAP + "[\\w.@-]+," + PASSWORD,
                            option("nats-server", "--?auth") + NEXT_WORD,
                            option("consul|nomad", "-token") + NEXT_WORD,
                            option("rpk", "-X") + GAP + "pass=" + PASSWORD,
                            // The name of a user may precede the password.
                            option("(?:redis|valkey|keydb)-cli", "(?:AUTH|auth)")
                                    + "(?:"
                                    + GAP
                                    + "[a-z_-]++(?=[\"',]{0,2} [\"']?(?!\\d>)\\w))?"
                                    + NEXT_WORD,
                            option("htpasswd", "-[a-zA-Z]*b[a-zA-Z]*")
                                    + (GAP + WORD).repeat(2)
                                    + NEXT_WORD,
                            option("mc", "alias")
                                    + GAP
                                    + "set"
                                    + (GAP + WORD).repeat(3)
                                    + NEXT_WORD,
                            WORD_START
                                    + "--?(?!no-|ask-|skip-)(?:[a-z]+-)?(?:password|passwd|pass|storepass|keypass)"
                                    + NEXT_WORD,
                            // After a space, MySQL's clients take the word as the name of a
                            // database.
                            option("mysql(?!d\\b)\\w*|mariadb(?:-[a-z]+)?|mycli", "-p")
                                    + "\\\\?[\"']?(?![,\\s\\]]|[\\d.]+:\\d+)"
                                    + PASSWORD,
                            option("(?:redis|valkey|keydb)-(?:cli|benchmark)", "-a") + NEXT_WORD,
                            option(
                                            "mongo(?:sh|dump|restore|import|export|stat|top|files)?|[cy]qlsh|ycqlsh|cypher-shell|couchbase-cli|cbq|rabbitmqadmin|sshpass|(?:docker|podman|helm|oc)[^|;\\n]{1,20}?login",
                                            "-p")
                                    + "(?:=|"
                                    + GAP
                                    + ")?+(?!-|[\\d.]+:\\d+|ort\\b|assword\\b)"
                                    + PASSWORD,
                            option("sqlcmd|bcp|mosquitto_(?:pub|sub|rr)|ipmitool", "-P")
                                    + NEXT_WORD,
                            option("ldap[a-z]+", "-w") + NEXT_WORD,
                            option("nodetool", "-pw") + NEXT_WORD,
                            option("openssl", "-pass(?:in|out)?") + GAP + "pass:" + PASSWORD,
                            option("smbclient|rpcclient", "(?:-U|--user=?)")
                                    + "(?:"
                                    + GAP
                                    + ")?[\\w./-]+%"
                                    + PASSWORD,
                            "\\betcdctl" + ARGUMENTS + "user" + GAP + "add" + GAP + LOGIN,
                            "\\brabbitmqctl"
                                    + ARGUMENTS
                                    + "(?:add_user|change_password|authenticate_user)"
                                    + GAP
                                    + WORD
                                    + NEXT_WORD,
                            "\\bvault" + GAP + "login" + GAP + "(?=[\\w.]{12})" + PASSWORD,
                            "\\baddauth" + GAP + "digest" + GAP + LOGIN,
                            "\\bsqlplus" + ARGUMENTS + WORD_START + "\\w+/([^\\s\"'@\\\\]+)",
                            // The data source name of Go's driver for MySQL.
                            "\\w:([^\\s\"':@]+)@tcp\\(")
                    .map(Pattern::compile)
                    .toList();

    private CommandLogins() {}

    /// Returns the pattern of a command up to the end of one of its options.
    private static String option(String programs, String option) {
        return "(?<![\\w-])(?:" + programs + ")" + ARGUMENTS + WORD_START + option;
    }
}
