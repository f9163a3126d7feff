package dev.ordeal.nemesis.system;

import java.util.regex.Pattern;

/// Compiles a user's regular expression, whose groups may be named as in Python, Go and Rust: `(?P<name>…)`.
public final class TypedPattern {
    /// A parenthesis after an odd number of backslashes opens no group.
    private static final Pattern NAMED_GROUP = Pattern.compile("(?<!\\\\)((?:\\\\\\\\)*)\\(\\?P<");

    private TypedPattern() {}

    public static Pattern compile(String typed) {
        return Pattern.compile(NAMED_GROUP.matcher(typed).replaceAll("$1(?<"));
    }
}
