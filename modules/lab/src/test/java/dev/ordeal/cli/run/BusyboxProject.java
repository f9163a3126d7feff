package dev.ordeal.cli.run;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/// A base for tests of compose projects whose image, `box`, is a static busybox.
abstract class BusyboxProject {
    @TempDir static Path shared;
    @TempDir Path project;

    /// The command `serve` of the image answers with the file `/tmp/index.html`.
    @BeforeAll
    static void saveImage() throws IOException {
        String script =
"""
mkdir -p root/bin root/etc
cp "$(command -v busybox)" root/bin
for name in $(busybox --list | grep -vx busybox); do ln -s busybox "root/bin/$name"; done
printf '#!/bin/sh\\n[ -z "$1" ] || echo "$1" >/tmp/index.html\\nexec httpd -f -p 0.0.0.0:80 -h /tmp\\n' >root/bin/serve
chmod +x root/bin/serve
tar -cf layer.tar -C root .
printf '{"os": "linux", "architecture": "%s", "config": {"Cmd": ["serve", "right"]}, "rootfs": {"diff_ids": ["sha256:%s"]}}' \\
  "$0" "$(sha256sum layer.tar | cut -c -64)" >config.json
echo '[{"Config": "config.json", "RepoTags": ["box:latest"], "Layers": ["layer.tar"]}]' >manifest.json
tar -cf box.tar layer.tar config.json manifest.json
rm -r root
""";
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        var _ = Commands.run(List.of("sh", "-ec", script, architecture), shared);
    }

    /// JUnit would warn of each link in an image.
    @AfterAll
    static void deleteCache() throws IOException {
        Folders.delete(shared.resolve("cache"));
    }

    String ordeal(String line) throws Exception {
        return NewJvm.ordeal(
                project,
                Map.of("XDG_CACHE_HOME", shared.resolve("cache").toString()),
                List.of(line.split(" ")));
    }

    String recorded(String file) throws IOException {
        return Files.readString(project.resolve("results/latest").resolve(file));
    }
}
