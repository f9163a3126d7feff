package dev.ordeal.results.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.ordeal.results.night.Sightings.Sight;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NightFilesTest {
    @TempDir Path results;

    @Test
    void signaturesAreReadAsTheyWereWritten() {
        Signature signature =
                new Signature(
                        "etcd", "linearizable", "stale read", "", List.of("partition", "read"));
        Sightings sightings =
                new Sightings(
                        signature,
                        "swarm",
                        "key 3: no order explains its operations",
                        new Sightings.Count(
                                new Sight("2026-03-01", "a1b2"),
                                new Sight("2026-03-02", "c3d4"),
                                7,
                                2,
                                0,
                                false),
                        new Sightings.Smallest(
                                "plans/x.json",
                                "2 of 2",
                                List.of("3 nodes"),
                                "./ordeal replay x",
                                "runs/x/report.html"),
                        List.of(17L),
                        List.of("linearizable: stale read", "commit: digests agree"),
                        Trail.of(true, List.of("x")).repeated("2026-03-02", true));
        Signatures written = new Signatures("2026-03-02", List.of(sightings));
        assertThat(Signatures.read(results).all()).isEmpty();
        written.write(results);
        assertThat(Signatures.read(results)).isEqualTo(written);
        assertThat(written.find(signature.id())).contains(sightings);
    }

    /// Known violations are listed by their id, which must stay the same.
    @Test
    void signaturesOfOlderVersionsKeepTheirId() throws Exception {
        Files.writeString(
                results.resolve("signatures.json"),
                """
                {"night": "2026-03-01", "all": [{
                  "signature": {"check": "linearizable", "kind": "stale read", "rule": "", "shape": []},
                  "campaign": "swarm", "sentence": "", "runs": 1, "nights": 1, "repeats": "", "story": [], "command": "", "seeds": []
                }]}
                """);
        Signature read = Signatures.read(results).all().getFirst().signature();
        assertThat(read).isEqualTo(new Signature("", "linearizable", "stale read", "", List.of()));
        assertThat(read.id()).isEqualTo("dfa3abd2e7");
        assertThat(read.needs()).isEmpty();
    }

    @Test
    void nightsAreReadInTheirOrder() {
        Night second = night("2026-03-01-2", "2026-03-01T12:00:00Z");
        Night first = night("2026-03-01", "2026-03-01T02:00:00Z");
        second.write(results);
        first.write(results);
        assertThat(Night.all(results)).containsExactly(first, second);
        night("2026-03-01-10", "2026-03-01T22:00:00Z").write(results);
        assertThat(Night.latest(results, 2))
                .extracting(Night::night)
                .containsExactly("2026-03-01-2", "2026-03-01-10");
        assertThat(Night.read(results, "2026-03-02")).isEmpty();
    }

    @Test
    void aCampaignOfFormat7KeepsTheFaultsThatNeverCounted() throws IOException {
        night("2026-03-01", "2026-03-01T02:00:00Z").write(results);
        Path file = Night.file(results, "2026-03-01");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(" : 8,", " : 7,")
                        .replace("\"sim\"", "\"run\"")
                        .replace(
                                "\"operations\" : 1000",
                                "\"effective kill:leader\": 0, \"effective kill:one\": 2"));

        Night.Campaign campaign = Night.all(results).getFirst().campaigns().getFirst();

        assertThat(campaign.neverStruck()).containsExactly("kill:leader");
        assertThat(campaign.coverage()).containsEntry("effective kill", 2L);
    }

    @Test
    void aDamagedFileIsNamed() throws Exception {
        Files.writeString(results.resolve("signatures.json"), "{\"night\": ");
        assertThatExceptionOfType(RecordException.class)
                .isThrownBy(() -> Signatures.read(results))
                .withMessageContaining("signatures.json is damaged");
    }

    @Test
    void aFileOfANewerFormatIsRefused() throws Exception {
        new Signatures("2026-03-01", List.of()).write(results);
        Path file = results.resolve("signatures.json");
        String text = Files.readString(file);
        assertThat(text).startsWith("{\n  \"formatVersion\" : 8,");
        Files.writeString(file, text.replace(" : 8,", " : 9,"));
        assertThatExceptionOfType(RecordException.class)
                .isThrownBy(() -> Signatures.read(results))
                .withMessageEndingWith(
                        "signatures.json: a newer Ordeal wrote this, in version 9 of the format; this one reads up to version 8");
    }

    private static Night night(String name, String startedAt) {
        return new Night(
                name,
                "suite",
                "",
                startedAt,
                startedAt,
                0,
                "nothing was violated",
                List.of(
                        new Night.Campaign(
                                "swarm",
                                "sim",
                                10,
                                10,
                                0,
                                0,
                                0,
                                1.5,
                                60,
                                Map.of("operations", 1_000L),
                                Night.Tested.UNKNOWN)),
                List.of(
                        new Night.Seen(
                                "0011223344",
                                "stale read",
                                Night.State.GONE,
                                0,
                                Listing.NONE,
                                "0011223344",
                                null)),
                List.of(),
                List.of(),
                List.of());
    }

    @Test
    void aSignatureKeepsItsIdWhenASecretInItIsMasked() throws IOException {
        Signature original = new Signature("store", "nodes", "locked for sesame", "", List.of());
        String masked = StoredJson.JSON.writeValueAsString(original).replace("sesame", "***");

        Signature read = StoredJson.JSON.readValue(masked, Signature.class);

        assertThat(read.id()).isEqualTo(original.id());
        assertThat(StoredJson.JSON.writeValueAsString(read)).isEqualTo(masked);
    }
}
