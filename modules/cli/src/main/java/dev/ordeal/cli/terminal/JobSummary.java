package dev.ordeal.cli.terminal;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.ordeal.results.record.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The summary page of a job of GitHub Actions.
public final class JobSummary {
    private JobSummary() {}

    /// Where the artifacts of the job can be downloaded; empty outside such a job.
    public static String artifactUrl() {
        String server = System.getenv("GITHUB_SERVER_URL");
        String repository = System.getenv("GITHUB_REPOSITORY");
        String run = System.getenv("GITHUB_RUN_ID");
        return server == null || repository == null || run == null
                ? ""
                : "%s/%s/actions/runs/%s#artifacts".formatted(server, repository, run);
    }

    /// Does nothing outside such a job.
    public static void append(String markdown) throws IOException {
        String page = System.getenv("GITHUB_STEP_SUMMARY");
        if (page != null && !page.isEmpty()) {
            Files.writeString(Path.of(page), Secrets.KNOWN.masked(markdown), CREATE, APPEND);
        }
    }
}
