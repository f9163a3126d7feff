package dev.ordeal.workloads.execute;

import dev.ordeal.results.record.StoredJson;
import dev.ordeal.virtual.world.ThreadProfile;
import java.nio.file.Path;

/// Brings the profile of a try's threads from its JVM to the search.
final class ThreadProfileFile {
    private static final String NAME = "threads.json";

    private ThreadProfileFile() {}

    static void write(ThreadProfile.Result profile, Path directory) {
        StoredJson.write(directory.resolve(NAME), profile);
    }

    static ThreadProfile.Result read(Path directory) {
        return StoredJson.find(directory.resolve(NAME), ThreadProfile.Result.class).orElseThrow();
    }
}
