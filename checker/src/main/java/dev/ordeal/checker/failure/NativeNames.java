package dev.ordeal.checker.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reduces the symbols and signatures of native functions to their qualified names, such as `store::Log::append`.
final class NativeNames {
    private static final Pattern MANGLED = Pattern.compile("_ZZ?(N[KVRO]*)?L?(St)?");
    private static final Pattern LENGTH = Pattern.compile("[1-9]\\d{0,2}");

    /// What compilers add to a name: the hash of Rust, the suffix of an optimized copy, and tags in brackets.
    private static final Pattern GENERATED =
            Pattern.compile(
                    "::h\\p{XDigit}{16}$|\\.(isra|constprop|part|cold|lto_priv|llvm)\\b.*| \\[with .*|\\[[^\\]]+]"
                            + "|\\(anonymous namespace\\)::|\\{anonymous}::|<null>");

    /// Innermost template arguments or parameters. Those of a trait's method in Rust, as in `<Log as Store>::append`, are its name.
    private static final Pattern ARGUMENTS =
            Pattern.compile("(?<=\\w)<[^<>]*>|(?<!operator)\\([^()]*\\)( const| volatile| &&?)*");

    private static final Pattern RETURN_TYPE = Pattern.compile("^(?!<|operator ).* [*&]*");

    private NativeNames() {}

    static String simplify(String signature) {
        String name = GENERATED.matcher(demangle(signature)).replaceAll("");
        String longer;
        do {
            longer = name;
            name = ARGUMENTS.matcher(name).replaceAll("");
        } while (!name.equals(longer));
        return RETURN_TYPE.matcher(name.strip()).replaceFirst("");
    }

    /// Decodes the leading names of a symbol of the Itanium C++ ABI. What follows them, such as a method of a template, stays encoded.
    private static String demangle(String symbol) {
        Matcher prefix = MANGLED.matcher(symbol);
        if (!prefix.lookingAt()) {
            return symbol;
        }
        boolean isNested = prefix.group(1) != null;
        List<String> names = new ArrayList<>(prefix.group(2) == null ? List.of() : List.of("std"));
        Matcher length = LENGTH.matcher(symbol);
        int position = prefix.end();
        while (length.region(position, symbol.length()).lookingAt()) {
            position = Math.min(symbol.length(), length.end() + Integer.parseInt(length.group()));
            names.add(symbol.substring(length.end(), position));
            if (!isNested) {
                break;
            }
        }
        if (isNested && position < symbol.length() && symbol.charAt(position) != 'E') {
            names.add(symbol.substring(position));
        }
        return names.isEmpty() ? symbol : String.join("::", names);
    }
}
