package dev.ordeal.results.night;

import dev.ordeal.results.migration.NightMigration;
import dev.ordeal.results.night.Night.Seen;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The memory of all nights, `results/signatures.json`.
///
/// @param night the last night that is included; empty if there was none
/// @param all in the order in which they were first seen
/// @param latest each id as the last night that reported it has judged it
public record Signatures(String night, List<Sightings> all, List<Seen> latest) {
    public Signatures {
        all = List.copyOf(all);
        // A user may have deleted an id from the file, to make the nights forget it.
        Set<String> ids = all.stream().map(bug -> bug.signature().id()).collect(Collectors.toSet());
        latest = latest.stream().filter(seen -> ids.contains(seen.id())).toList();
    }

    /// A memory that no night has judged yet.
    public Signatures(String night, List<Sightings> all) {
        this(night, all, List.of());
    }

    /// Empty before the first night.
    public static Signatures read(Path results) {
        RecordedSecrets.registerThoseOfResults(results);
        return StoredJson.find(
                        file(results),
                        Signatures.class,
                        tree -> NightMigration.upgradeMemory(tree, () -> listNightFiles(results)))
                .orElseGet(() -> new Signatures("", List.of()));
    }

    private static List<Path> listNightFiles(Path results) {
        return Night.listNames(results).stream().map(name -> Night.file(results, name)).toList();
    }

    /// Lists the bugs that a night does not report: those that were gone before it, and those of other suites.
    ///
    /// @param reported the ids of that night
    public List<Bug> listBugsExcept(List<Seen> reported) {
        Set<String> listedIds =
                reported.stream().map(Seen::id).collect(Collectors.toCollection(HashSet::new));
        List<Seen> others = new ArrayList<>();
        for (Seen seen : Stream.concat(latest.stream(), all.stream().map(Seen::recall)).toList()) {
            if (listedIds.add(seen.id())) {
                others.add(seen.completeFrom(this));
            }
        }
        return Bug.group(others);
    }

    public void write(Path results) {
        RecordedSecrets.storeQuotedSecrets(results, this);
        StoredJson.write(file(results), this);
        try {
            // A signature may quote a crash message, and the results directory may be open to
            // others.
            PrivateFolders.restrictToOwner(file(results));
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    private static Path file(Path results) {
        return results.resolve("signatures.json");
    }

    public Optional<Sightings> find(String id) {
        return all.stream().filter(it -> it.signature().id().equals(id)).findFirst();
    }
}
