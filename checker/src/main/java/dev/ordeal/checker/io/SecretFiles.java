package dev.ordeal.checker.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lists the settings in a file that a variable names, such as `DB_PASSWORD_FILE`. A [SecretSink] decides by their names which of them
/// are secrets.
public final class SecretFiles {
    /// A larger file is a program or data.
    private static final int MAX_BYTES = 64 << 10;

    /// Matches a `NAME=VALUE` that may name a file with settings. The history of a shell and the files of a CI job are not a node's settings.
    private static final Pattern NAMES_SETTINGS_FILE =
            Pattern.compile(
                    "(?is)(?!HISTFILE=|GITHUB_(?!TOKEN)|_=).*(file|path|conf|env|rc=|setting|secret|token|pass|pw|cred|key|auth).*");

    /// The end that is removed from a variable to get the name of its setting: `DB_PASSWORD` for `DB_PASSWORD_FILE`, `SECRET` for `SECRETS`.
    private static final Pattern SUFFIX =
            Pattern.compile(
                    "(?i)((?<=secret|token|password|key)s)?[_.-]*(file|filename|path|location)?$");

    private static final Pattern ASSIGNMENT =
            Pattern.compile(
                    "\\s*(?:export )?\"?([\\w.-]+)\"? *(?:=|: ) *[\"']?([^=\\s].*?)[\"']?,?\\s*");

    /// `USER:PASSWORD`, or a line of PostgreSQL's password file.
    private static final Pattern LOGIN = Pattern.compile("(?:[\\w.@*-]+:){1,4}(?!//)(\\S+)");

    private SecretFiles() {}

    /// Reads the file that a variable names. Returns nothing if the value is not the path of a small text file.
    ///
    /// @param directory against which a relative path is resolved
    public static List<Map.Entry<String, String>> read(
            String variable, String path, Path directory) {
        if (!NAMES_SETTINGS_FILE.matcher(variable + "=" + path).matches()) {
            return List.of();
        }
        try {
            Path file = directory.resolve(path);
            return Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES
                    ? listSettings(
                            variable,
                            String.valueOf(file.getFileName()),
                            TextFiles.decode(Files.readAllBytes(file)))
                    : List.of();
        } catch (IOException | InvalidPathException unreadable) {
            return List.of();
        }
    }

    /// Lists the whole content under the name of the variable and that of the file, and each setting in it under its own name.
    public static List<Map.Entry<String, String>> listSettings(
            String variable, String fileName, String content) {
        String name = SUFFIX.matcher(variable).replaceFirst("");
        List<Map.Entry<String, String>> settings = new ArrayList<>();
        if (content.isBlank() || content.indexOf('\0') >= 0) {
            return settings;
        }
        settings.add(Map.entry(name, content.strip()));
        settings.add(Map.entry(fileName.replaceFirst("(?<=.)\\.\\w+$", ""), content.strip()));
        settings.add(Map.entry("", content));
        for (String line : content.lines().toList()) {
            Matcher assignment = ASSIGNMENT.matcher(line);
            Matcher login = LOGIN.matcher(line.strip());
            if (assignment.matches()) {
                settings.add(Map.entry(assignment.group(1), assignment.group(2)));
            } else if (login.matches()) {
                settings.add(Map.entry(name, login.group(1)));
            }
        }
        return settings;
    }
}
