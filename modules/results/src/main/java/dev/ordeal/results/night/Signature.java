package dev.ordeal.results.night;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.Titles;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.Secrets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The stored form of the identity of a bug.
///
/// @param system the tested system; empty for our own service
/// @param kind the violation in the usual terms, such as `stale read`; empty if it has no name
/// @param rule the broken rule, such as `election safety`; empty if the check names none
/// @param shape [the class of fault][#needs] that the smallest run needs, and [its victims][#victims]. A stored signature keeps its words, because its id is made of them
/// @param unmaskedId the id that it had before a secret in it was masked; empty if none was
@JsonIgnoreProperties(ignoreUnknown = true)
public record Signature(
        String system,
        String check,
        String kind,
        String rule,
        List<String> shape,
        @JsonIgnore String unmaskedId) {
    public static final String NEEDS = "needs ";

    /// Stands in place of a class of fault if shrinking ended before that was known.
    public static final String NOT_SHRUNK = "not shrunk";

    private static final String VICTIM = "of ";
    private static final int ID_LENGTH = 10;

    public Signature {
        shape = List.copyOf(shape);
    }

    public Signature(String system, String check, String kind, String rule, List<String> shape) {
        this(system, check, kind, rule, shape, "");
    }

    /// Reads a stored signature. One from a published copy may be masked, and then keeps its stored id, so that the next night
    /// recognizes the bug.
    @JsonCreator
    static Signature read(
            @JsonProperty("system") String system,
            @JsonProperty("check") String check,
            @JsonProperty("kind") String kind,
            @JsonProperty("rule") String rule,
            @JsonProperty("shape") List<String> shape,
            @JsonProperty("id") @Nullable String storedId) {
        Signature stored = new Signature(system, check, kind, rule, shape);
        return storedId != null
                        && stored.joinParts().contains(Secrets.MASK)
                        && !storedId.equals(stored.id())
                ? new Signature(system, check, kind, rule, shape, storedId)
                : stored;
    }

    public static Signature of(
            String system, String check, String symptom, String needs, List<String> victims) {
        return new Signature(
                system,
                check,
                symptom,
                "",
                Stream.concat(Stream.of(needs), victims.stream().map(VICTIM::concat)).toList());
    }

    /// Ten hexadecimal digits that depend on all components.
    @JsonProperty("id")
    public String id() {
        return unmaskedId.isEmpty()
                ? HexFormat.of().formatHex(HtmlPage.sha256(joinParts())).substring(0, ID_LENGTH)
                : unmaskedId;
    }

    private String joinParts() {
        String named = system.isEmpty() ? "" : system + "\n";
        return named + String.join("\n", check, kind, rule, String.join("\n", shape));
    }

    /// The class of fault in words, such as `needs a crash`; empty if the signature names none.
    public Optional<String> needs() {
        return shape.stream()
                .filter(words -> words.startsWith(NEEDS) || words.endsWith(NOT_SHRUNK))
                .findFirst();
    }

    /// The services that must crash or lose disk writes.
    public List<String> victims() {
        return shape.stream()
                .filter(words -> words.startsWith(VICTIM))
                .map(words -> words.substring(VICTIM.length()))
                .toList();
    }

    /// The name under which nights store the violation: `linearizable: stale read`. Readers get the [#title].
    public String violation() {
        return violation(check, symptom());
    }

    /// The violation and the system: `etcd: linearizable: stale read`.
    public String title() {
        return titleWithoutFaults()
                + needs().map(", "::concat).orElse("")
                + (victims().isEmpty() ? "" : " " + VICTIM + String.join(" and ", victims()));
    }

    /// For a run that may not have been shrunk. Its id has the harshest fault of its plan, but nothing has tested whether that fault matters.
    public String titleWithoutFaults() {
        return (system.isEmpty() ? "" : system + ": ")
                + (kind.equals(check) ? check : violation(check, Titles.of(check, symptom())));
    }

    /// Lists of bugs begin with the most severe one.
    public Severity severity() {
        return Severity.of(check, symptom());
    }

    private String symptom() {
        return kind.isEmpty() ? rule : kind;
    }

    /// A violation in a few words.
    ///
    /// @param what its kind, or the broken rule; empty if the check names neither
    public static String violation(String check, String what) {
        return what.isEmpty() ? check : check + ": " + what;
    }
}
