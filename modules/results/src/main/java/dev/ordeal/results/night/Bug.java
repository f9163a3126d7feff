package dev.ordeal.results.night;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.night.Night.State;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A bug with its related ids, as a night has judged it. The terminal, the pages, the summary and the JUnit XML all show this value.
///
/// @param members one for each id. The first has the id and the title of the bug
public record Bug(List<Seen> members) {
    public Bug {
        members = List.copyOf(members);
    }

    /// Groups ids by their bug, and keeps their order.
    public static List<Bug> group(Collection<Seen> ids) {
        return ids.stream()
                .collect(
                        Collectors.groupingBy(Seen::group, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Bug::new)
                .toList();
    }

    public Seen lead() {
        return members.getFirst();
    }

    public List<String> ids() {
        return members.stream().map(Seen::id).toList();
    }

    @JsonProperty
    public String title() {
        return lead().title();
    }

    /// The most urgent state of its ids. They differ only if several nights have judged them, as the shards of a night do.
    @JsonProperty
    public State state() {
        return members.stream().map(Seen::state).min(Comparator.naturalOrder()).orElseThrow();
    }

    @JsonProperty
    public boolean failsJob() {
        return members.stream().anyMatch(Seen::failsJob);
    }

    /// The id whose run a reader should repeat: the first that fails the job, or else the first that the night has seen.
    @JsonProperty
    public Seen example() {
        return members.stream()
                .filter(Seen::failsJob)
                .findFirst()
                .or(() -> members.stream().filter(member -> member.runs() > 0).findFirst())
                .orElse(lead());
    }

    /// The ids that no entry under `known` covers.
    List<Seen> unlisted() {
        return members.stream().filter(member -> !member.listing().applies()).toList();
    }

    /// Says in a few words whether the suite lists the bug; empty if it is new or gone.
    @JsonProperty("listing")
    public String describeListing() {
        if (state() == State.NEW || state() == State.GONE) {
            return "";
        }
        if (unlisted().isEmpty()) {
            return "listed" + findFirstDate(members).map(" until "::concat).orElse("");
        }
        if (!expired().isEmpty()) {
            return "listing " + describeExpiry();
        }
        return unlisted().size() == members.size() ? "not listed" : "partly listed";
    }

    /// Says in a sentence why the bug fails the job; empty if it does not.
    @JsonProperty("reason")
    public String explainFailure() {
        if (!failsJob()) {
            return "";
        }
        String listing =
                expired().isEmpty() ? describeUnlisted() : "its listing " + describeExpiry();
        String reason =
                switch (state()) {
                    case NEW -> "it is new, and " + listing;
                    case BACK -> "it is back, and " + listing;
                    case EXPIRED, KNOWN, GONE -> listing;
                };
        boolean wasSeen =
                members.stream().anyMatch(member -> member.failsJob() && member.runs() > 0);
        return "It fails the job because %s.".formatted(reason)
                + (wasSeen
                        ? ""
                        : " No run showed %s tonight, but that does not prove yet that it is fixed."
                                .formatted(example().id()));
    }

    private String describeUnlisted() {
        List<String> ids = unlisted().stream().map(Seen::id).toList();
        return ids.size() == members.size()
                ? "it is not listed under known"
                : "known does not list " + String.join(" and ", ids);
    }

    /// Returns words such as `expired on 2027-03-31`.
    String describeExpiry() {
        return findFirstDate(expired()).map("expired on "::concat).orElse("has expired");
    }

    private List<Seen> expired() {
        return members.stream().filter(member -> member.listing().expired()).toList();
    }

    private static Optional<String> findFirstDate(List<Seen> listed) {
        return listed.stream()
                .map(member -> member.listing().until())
                .filter(date -> !date.isEmpty())
                .min(Comparator.naturalOrder());
    }
}
