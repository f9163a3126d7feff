package dev.ordeal.virtual.kernel.places;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Turns the symbols of C, C++ and Rust into the names in their source, such as `raft::Log::append`. It drops the types of arguments,
/// hashes, and the suffixes of optimizations, which change from one build to the next.
final class SymbolNames {
    /// What comes before the first identifier in C++ and in Rust's legacy mangling.
    private static final Pattern ITANIUM_PREFIX = Pattern.compile("_Z[ZNKL]*(St)?");

    /// The disambiguators and back references of Rust's mangling v0, or else the length of an identifier.
    private static final Pattern V0_TOKEN = Pattern.compile("[sB][0-9A-Za-z]*_|([1-9]\\d{0,3})_?");

    private static final Pattern LENGTH = Pattern.compile("L?([1-9]\\d{0,3})");
    private static final Pattern HASH = Pattern.compile("h\\p{XDigit}{16}");

    private SymbolNames() {}

    static String demangle(String symbol) {
        Matcher prefix = ITANIUM_PREFIX.matcher(symbol);
        List<String> parts = new ArrayList<>();
        if (prefix.lookingAt()) {
            if (prefix.group(1) != null) {
                parts.add("std");
            }
            Matcher length = LENGTH.matcher(symbol);
            for (int at = prefix.end(); length.region(at, symbol.length()).lookingAt(); ) {
                at = addIdentifier(symbol, length, parts);
            }
        } else if (symbol.startsWith("_RN") || symbol.startsWith("_RI")) {
            Matcher token = V0_TOKEN.matcher(symbol);
            for (int at = 0; token.find(at); ) {
                at = token.group(1) == null ? token.end() : addIdentifier(symbol, token, parts);
            }
        }
        parts.removeIf(HASH.asMatchPredicate());
        return parts.isEmpty() ? symbol.split("[.@]", 2)[0] : unescape(String.join("::", parts));
    }

    /// Adds the identifier whose length a matcher has just found, and returns its end.
    private static int addIdentifier(String symbol, Matcher length, List<String> parts) {
        int end = Math.min(symbol.length(), length.end() + Integer.parseInt(length.group(1)));
        parts.add(symbol.substring(length.end(), end));
        return end;
    }

    private static String unescape(String name) {
        return name.replaceAll("_?\\$LT\\$", "<")
                .replace("$GT$", ">")
                .replace("$u20$", " ")
                .replaceAll("_?\\$\\w+?\\$", "")
                .replace("..", "::");
    }
}
