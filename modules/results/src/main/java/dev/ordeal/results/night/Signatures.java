package dev.ordeal.results.night;

import dev.ordeal.results.migration.NightMigration;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The memory of all nights, `results/signatures.json`.
///
/// @param night the last night that is included; empty if there was none
/// @param all in the order in which they were first seen
public record Signatures(String night, List<Sightings> all) {
    public Signatures {
        all = List.copyOf(all);
    }

    /// Empty before the first night.
    public static Signatures read(Path results) {
        return StoredJson.find(file(results), Signatures.class, NightMigration::upgrade)
                .orElseGet(() -> new Signatures("", List.of()));
    }

    public void write(Path results) {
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
