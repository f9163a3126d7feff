package dev.ordeal.results.night;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.results.page.HtmlPage;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// The stored form of the identity of a bug.
///
/// @param system the tested system; empty for our own service, and in files of older versions
/// @param kind the violation in the usual terms, such as `stale read`; empty if it has no name
/// @param rule the broken rule, such as `election safety`; empty if the check names none
/// @param shape [the class of fault][#needs] that the smallest run needs; in earlier releases, what happened to the nodes in that run
@JsonIgnoreProperties(ignoreUnknown = true)
public record Signature(
        @JsonSetter(nulls = Nulls.AS_EMPTY) String system,
        String check,
        String kind,
        String rule,
        List<String> shape) {
    public static final String NEEDS = "needs ";

    private static final int ID_LENGTH = 10;

    public Signature {
        shape = List.copyOf(shape);
    }

    /// Ten hexadecimal digits that depend on all components.
    @JsonProperty("id")
    public String id() {
        String named = system.isEmpty() ? "" : system + "\n";
        String all = named + String.join("\n", check, kind, rule, String.join("\n", shape));
        return HexFormat.of().formatHex(HtmlPage.sha256(all)).substring(0, ID_LENGTH);
    }

    /// The class of fault in words, such as `needs a crash`; empty in the signatures of earlier releases.
    public Optional<String> needs() {
        return shape.stream().filter(words -> words.startsWith(NEEDS)).findFirst();
    }

    /// The one signature that earlier releases gave to all violations of this check on real nodes.
    public Signature ofCheck() {
        return new Signature(system, check, "", "", List.of());
    }

    /// The violation in a few words: `linearizable: stale read`.
    public String violation() {
        return violation(check, kind.isEmpty() ? rule : kind);
    }

    /// The violation and the system: `etcd: linearizable: stale read`.
    public String title() {
        return (system.isEmpty() ? "" : system + ": ")
                + (kind.equals(check) ? check : violation())
                + needs().map(", "::concat).orElse("");
    }

    /// A violation in a few words.
    ///
    /// @param what its kind, or the broken rule; empty if the check names neither
    public static String violation(String check, String what) {
        return what.isEmpty() ? check : check + ": " + what;
    }
}
