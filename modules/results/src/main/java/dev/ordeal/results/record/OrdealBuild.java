package dev.ordeal.results.record;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/// Identifies this build of Ordeal, for `--version` and the `spec.json` of each run.
///
/// @param commit abbreviated, with the suffix `-dirty` if the sources had uncommitted changes, or `unknown`
public record OrdealBuild(String version, String commit) {
    private static final String UNKNOWN = "unknown";

    public static final OrdealBuild CURRENT = read();

    private static OrdealBuild read() {
        Properties properties = new Properties();
        try (InputStream in = OrdealBuild.class.getResourceAsStream("build.properties")) {
            // The file is missing if the classes were compiled without Maven.
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return of(properties);
    }

    static OrdealBuild of(Properties properties) {
        String version = properties.getProperty("version", UNKNOWN);
        String commit = properties.getProperty("commit", "");
        if (isFilledIn(commit)) {
            return new OrdealBuild(version, commit);
        }
        String exported = properties.getProperty("exported", "");
        return new OrdealBuild(version, isFilledIn(exported) ? exported.substring(0, 8) : UNKNOWN);
    }

    private static boolean isFilledIn(String value) {
        return !value.isEmpty() && !value.startsWith("$");
    }

    @Override
    public String toString() {
        return version + " (commit " + commit + ")";
    }
}
