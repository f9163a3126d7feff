package dev.ordeal.results.report.text;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the few lines that a command prints before its report and its verdict. It masks secrets and wraps long sentences. Whatever
/// does not fit is counted in a last line, so that nothing vanishes unnoticed.
public final class BriefLines {
    public static final int WIDTH = 120;

    /// The nouns that several commands [count][#count].
    public static final String BOUNDS = "more bound%s on the verdict";

    public static final String EXCUSES = "excused failure%s (expected, and no bug)";
    public static final String NOTES = "note%s";

    private static final String CONTINUATION = "    ";

    private final int room;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Integer> omittedByNoun = new LinkedHashMap<>();

    /// @param room the number of lines before the one that counts the rest
    public BriefLines(int room) {
        this.room = room;
    }

    /// Adds a whole sentence, even if there is no room left.
    public void add(String sentence) {
        lines.addAll(wrap(sentence));
    }

    /// Adds as many sentences as fit into `maxLines` and into the room that is left, and counts the others. Only the first one may be
    /// cut.
    ///
    /// @param noun as for [#count]
    public void addSome(List<String> sentences, int maxLines, String noun) {
        int linesLeft = Math.min(maxLines, room - lines.size());
        int shown = 0;
        while (shown < sentences.size() && linesLeft > 0) {
            List<String> wrapped = wrap(sentences.get(shown));
            if (wrapped.size() > linesLeft && shown > 0) {
                break;
            }
            lines.addAll(wrapped.size() > linesLeft ? cut(wrapped, linesLeft) : wrapped);
            linesLeft -= wrapped.size();
            shown++;
        }
        count(sentences.size() - shown, noun);
    }

    /// Counts things that only the report shows.
    ///
    /// @param noun what they are called, with `%s` where the plural has an s
    public void count(int number, String noun) {
        if (number > 0) {
            omittedByNoun.merge(noun, number, Integer::sum);
        }
    }

    public List<String> toList() {
        List<String> all = new ArrayList<>(lines);
        if (!omittedByNoun.isEmpty()) {
            all.addAll(
                    wrap(
                            omittedByNoun.entrySet().stream()
                                    .map(omitted ->
                                            formatCount(omitted.getValue(), omitted.getKey()))
                                    .collect(joining(", ", "Only in the report: ", ""))));
        }
        return all;
    }

    private static String formatCount(int number, String noun) {
        return Descriptions.count(number) + " " + noun.replace("%s", number == 1 ? "" : "s");
    }

    /// Breaks a sentence at spaces. It is masked first, because a secret is not recognized across lines.
    private static List<String> wrap(String sentence) {
        List<String> wrapped = new ArrayList<>();
        String rest = Printable.line(Secrets.KNOWN.masked(sentence));
        while (rest.length() > WIDTH) {
            int end = rest.lastIndexOf(' ', WIDTH);
            if (end <= CONTINUATION.length()) {
                end = rest.offsetByCodePoints(0, rest.codePointCount(0, WIDTH) - 1);
            }
            wrapped.add(rest.substring(0, end).stripTrailing());
            rest = CONTINUATION + rest.substring(end).stripLeading();
        }
        wrapped.add(rest);
        return wrapped;
    }

    private static List<String> cut(List<String> wrapped, int maxLines) {
        List<String> kept = new ArrayList<>(wrapped.subList(0, maxLines));
        kept.add(Descriptions.cut(kept.removeLast() + " …", WIDTH - 1));
        return kept;
    }
}
