package dev.ordeal.results.report.files;

import dev.ordeal.checker.history.Printable;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Writes recorded text into Markdown so that it stays text: it makes no link, image, mention or HTML.
public final class Markdown {
    private static final Pattern BACKTICKS = Pattern.compile("`+");
    private static final Pattern SPECIAL = Pattern.compile("[\\\\`*_\\[\\]<>|~&$!]");

    /// Bug trackers make links of these even if they are escaped: mentions, references to issues, and addresses.
    private static final Pattern LINKED = Pattern.compile("\\S*(@|#\\d|://|www\\.)\\S*");

    private Markdown() {}

    public static String text(String text) {
        StringBuilder written = new StringBuilder();
        for (String word : Printable.line(text).split(" ", -1)) {
            written.append(
                            LINKED.matcher(word).matches()
                                    ? code(word)
                                    : SPECIAL.matcher(word).replaceAll("\\\\$0"))
                    .append(' ');
        }
        return written.toString().strip();
    }

    /// One of our sentences, in which backticks quote recorded text.
    static String sentence(String sentence) {
        String[] parts = sentence.split("`", -1);
        StringBuilder written = new StringBuilder();
        for (int i = 0; i < parts.length; i++) {
            if (i % 2 == 1) {
                written.append(code(parts[i]));
            } else {
                written.append(parts[i].startsWith(" ") ? " " : "")
                        .append(text(parts[i]))
                        .append(parts[i].endsWith(" ") && !parts[i].isBlank() ? " " : "");
            }
        }
        return written.toString();
    }

    public static String code(String text) {
        String fence = fence(text, 1);
        String space = fence.length() > 1 ? " " : "";
        return text.isBlank() ? "" : fence + space + Printable.line(text) + space + fence;
    }

    public static String block(String language, List<String> lines) {
        String content = lines.stream().map(Printable::line).collect(Collectors.joining("\n"));
        String fence = fence(content, 3);
        return fence + language + "\n" + content + "\n" + fence;
    }

    static String table(List<String> heads, List<List<String>> rows) {
        return row(heads)
                + "\n|"
                + "---|".repeat(heads.size())
                + rows.stream().map(cells -> "\n" + row(cells)).collect(Collectors.joining());
    }

    private static String row(List<String> cells) {
        return cells.stream()
                .map(cell -> code(cell).replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |"));
    }

    /// More backticks than the text has in a row.
    private static String fence(String text, int least) {
        int longest =
                BACKTICKS
                        .matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .mapToInt(String::length)
                        .max()
                        .orElse(0);
        return "`".repeat(Math.max(least, longest + 1));
    }
}
