package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.process.Credentials;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A program in an image. The image borrows the programs of this machine.
@Tag("landing")
@Timeout(120)
final class RootFsIT {
    private static final String AS_APP = "setpriv --reuid 70 --regid 71 --groups 5,6 ";

    @TempDir private Path folder;
    private Path root;
    private SimulatedMachines machines;

    @BeforeEach
    void image() throws IOException {
        machines = new SimulatedMachines(folder, 1);
        root = folder.resolve("root");
        for (String directory :
                List.of("proc", "sys", "tmp", "var/tmp", "dev/shm", "etc", "data", "app")) {
            Files.createDirectories(root.resolve(directory));
        }
        for (String file :
                List.of(
                        "etc/hosts",
                        "app/main",
                        "dev/null",
                        "dev/zero",
                        "dev/full",
                        "dev/random",
                        "dev/urandom")) {
            Files.createFile(root.resolve(file));
        }
        List<Mount> mounts = new ArrayList<>();
        mounts.add(new Mount(Files.createDirectory(folder.resolve("data")), "/data", true));
        for (String programs : List.of("/usr", "/bin", "/lib", "/lib64")) {
            if (Files.exists(Path.of(programs))) {
                Files.createDirectory(Path.of(root + programs));
                mounts.add(new Mount(Path.of(programs), programs, false));
            }
        }
        machines.image =
                new RootFs(
                        root,
                        mounts,
                        Map.of("/app", new RootFs.Owner(8, 9)),
                        Credentials.of(0, 0, List.of()));
    }

    private List<String> run(String script) throws IOException, InterruptedException {
        machines.printed.clear();
        machines.run(machines.start("one", List.of("/bin/sh", "-c", script)));
        return machines.printed;
    }

    @Test
    void theImageIsTheRootAndRefusedWritesAreNamed() throws Exception {
        assertThat(
                        run(
                                "exec 2>/dev/null; ls /etc; echo >/app/main; mkdir /app/new /app; rm -f /app/other; echo kept >/data/file"))
                .map(line -> line.replaceFirst(",.*", ""))
                .containsExactly(
                        "hosts",
                        "ordeal: the program wants to write /app/main",
                        "ordeal: the program wants to write /app/new");
        assertThat(root.resolve("app/main")).isEmptyFile();
        assertThat(folder.resolve("data/file")).hasContent("kept");
    }

    @Test
    void rootBecomesAnotherUserForGood() throws Exception {
        assertThat(
                        run(
                                "id -u; "
                                        + AS_APP
                                        + "sh -c 'id -u; id -G; grep Uid /proc/self/status; exec 2>/dev/null; setpriv --reuid 0 true || chown 70 /data || echo refused'"))
                .containsExactly("0", "70", "71 5 6", "Uid:\t70\t70\t70\t70", "refused");
    }

    @Test
    void aSavedIdCanBeTakenAgain() throws Exception {
        assertThat(
                        run(
                                "python3 -Bc 'from os import *; seteuid(7); print(getresuid()); seteuid(0); setreuid(3, 4); print(getresuid()); setuid(3); print(getresuid())'"))
                .containsExactly("(0, 7, 0)", "(3, 4, 4)", "(3, 3, 4)");
    }

    @Test
    void ownersFollowRenamesAndOutliveTheProgram() throws Exception {
        assertThat(run("cd /data; touch roots; chown 70 .; " + AS_APP + "mkdir -p a/b; mv a c"))
                .isEmpty();

        assertThat(run("stat -c %u:%g /data /data/roots /data/c/b /app/main /etc"))
                .containsExactly("70:0", "0:0", "70:71", "8:9", "0:0");
        assertThat(Files.getOwner(folder.resolve("data"))).isEqualTo(Files.getOwner(folder));
    }

    @Test
    void aLogThatIsLinkedToTheStandardOutputIsPrinted() throws Exception {
        Files.createSymbolicLink(root.resolve("app/log"), Path.of("/dev/stdout"));

        assertThat(run("echo one >>/app/log; echo two >/proc/1/fd/2"))
                .containsExactly("one", "two");
    }
}
