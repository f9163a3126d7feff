package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.cluster.upgrades.RevisionCache;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks out the only commit of a real repository.
@Tag("landing")
final class CheckoutIT {
    private Path root;
    private Checkout checkout;

    @BeforeEach
    void commitOldVersion(@TempDir Path directory) throws IOException {
        root = directory.toRealPath();
        shell(
                """
                git init -q && mkdir app
                echo STORE=1 > .env; ln -s local.env app/.env; echo local.env > .gitignore
                echo one > app/main.py; echo one > README.md
                echo '*.dat text eol=crlf' > .gitattributes; echo one > app/table.dat
                git add . && git -c user.name=test -c user.email=test@example.com commit -q -m old
                """);
        checkout = new Checkout(root, Checkout.commitOf(root, "HEAD"));
    }

    @AfterEach
    void removeCheckout() throws IOException {
        Folders.delete(RevisionCache.directoryOf(root, checkout.commit()));
    }

    private void shell(String script) throws IOException {
        Shell.Exit exit =
                LocalShell.PLAIN.run(
                        new Shell.Job(List.of("sh", "-ec", script), Map.of(), root),
                        Duration.ofMinutes(1));
        assertThat(exit.code()).as(exit.errors()).isZero();
    }

    private Path old(String file) {
        return checkout.pathOf(root.resolve(file));
    }

    @Test
    void onlyFilesThatTheCommitLacksComeFromToday() throws IOException {
        shell("echo STORE=2 > .env; echo SECRET=today > app/local.env");

        checkout.create();
        checkout.takeOver(root.resolve(".env"));
        checkout.takeOver(root.resolve("app/.env"));

        assertThat(old(".env")).hasContent("STORE=1");
        assertThat(old("app/.env")).hasContent("SECRET=today");
    }

    @Test
    void itHasItsOwnAttributes() throws IOException {
        shell("echo '*.py text eol=crlf' | tee .gitattributes > app/.gitattributes");

        checkout.create();

        assertThat(old("app/table.dat")).content().isEqualTo("one\r\n");
        assertThat(old("app/main.py")).content().isEqualTo("one\n");
    }

    @Test
    void noHookRuns() throws IOException {
        shell(
                """
                printf '#!/bin/sh\\ntouch %s/hooked\\n' "$PWD" > .git/hooks/post-index-change
                chmod +x .git/hooks/post-index-change
                git config core.fsmonitor "$PWD/.git/hooks/post-index-change"
                """);

        checkout.create();

        assertThat(checkout.differsOnlyInDocuments()).isTrue();
        assertThat(old("app/main.py")).exists();
        assertThat(root.resolve("hooked")).doesNotExist();
    }

    @Test
    void itsComposeFilesHaveAPwdWithinIt() throws IOException {
        checkout.create();
        Map<String, String> variables = Map.of("PWD", root.resolve("app").toString());

        assertThat(RevisionCache.variablesFor(old("app/compose.yaml"), variables))
                .containsEntry("PWD", old("app").toString());
        assertThat(RevisionCache.variablesFor(root.resolve("app/compose.yaml"), variables))
                .isEqualTo(variables);
    }

    @Test
    void documentsIgnoredFilesAndResultsAreNoChange() throws IOException {
        shell(
                "echo two | tee README.md app/NOTES.md app/local.env; mkdir -p results/runs; touch results/runs/log");
        assertThat(checkout.differsOnlyInDocuments()).isTrue();

        shell("touch app/added.py");
        assertThat(checkout.differsOnlyInDocuments()).isFalse();

        shell("rm app/added.py; echo two > app/main.py");
        assertThat(checkout.differsOnlyInDocuments()).isFalse();
    }
}
