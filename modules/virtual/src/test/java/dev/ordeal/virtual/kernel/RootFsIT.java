package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.host.Overlays;
import dev.ordeal.virtual.kernel.process.ContainerOptions;
import dev.ordeal.virtual.kernel.process.Credentials;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.SharedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A program in an image. The image borrows the programs of this machine.
@Tag("landing")
@Timeout(120)
final class RootFsIT {
    private static final String AS_APP = "setpriv --reuid 70 --regid 71 --groups 5,6 ";

    @TempDir private Path folder;
    private Path root;
    private SimulatedMachines machines;
    private Overlays overlays;
    private final List<Mount> mounts = new ArrayList<>();
    private final Map<String, RootFs> images = new HashMap<>();
    private boolean isWritable = true;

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
        mounts.add(new Mount(Files.createDirectory(folder.resolve("data")), "/data", true));
        for (String programs : List.of("/usr", "/bin", "/lib", "/lib64")) {
            if (Files.exists(Path.of(programs))) {
                Files.createDirectory(Path.of(root + programs));
                mounts.add(new Mount(Path.of(programs), programs, false));
            }
        }
        overlays = new Overlays(folder.resolve("overlays"));
    }

    @AfterEach
    void close() throws IOException {
        overlays.close();
    }

    private LinuxProgram start(String machine, String script) throws IOException {
        if (!images.containsKey(machine)) {
            Path files = overlays.ofImage(root);
            RootFs.Root own = new RootFs.Root(files, isWritable, List.of(files.resolve("app")));
            images.put(
                    machine,
                    new RootFs(
                            overlays,
                            own,
                            mounts,
                            Map.of("/app", new RootFs.Owner(8, 9)),
                            Credentials.of(0, 0, List.of())));
        }
        machines.image = images.get(machine);
        return machines.start(machine, List.of("/bin/sh", "-c", script));
    }

    private List<String> run(String script) throws IOException, InterruptedException {
        machines.printed.clear();
        machines.run(start("one", script));
        return machines.printed;
    }

    private Disk disk(String machine) {
        return machines.world.net.host(machine).disk;
    }

    private SharedFiles shareData() {
        SharedFiles shared = new SharedFiles(List.of(folder.resolve("data")));
        shared.add(disk("one"));
        shared.add(disk("two"));
        return shared;
    }

    /// Runs a script until the power fails, after a second.
    private void runAndLosePower(String script) throws IOException, InterruptedException {
        LinuxProgram program = start("one", script + "; sleep 9");
        var _ =
                machines.world.after(
                        Duration.ofSeconds(1).toNanos(),
                        () -> {
                            machines.world.crash(program);
                            disk("one").losePower(0);
                        });
        machines.run(program);
    }

    @Test
    void theProgramsOfAMachineWriteToOneLayerOverTheImage() throws Exception {
        machines.run(
                start("one", "until [ -e /new ]; do sleep 1; done; cat /app/main"),
                start(
                        "one",
                        "sleep 2; echo changed >/app/main; rm -r /var; mkdir /var /new; ls /var"),
                start("two", "sleep 5; cat /app/main; ls /var"));

        assertThat(machines.printed).containsExactly("changed", "tmp");
        assertThat(root.resolve("app/main")).isEmptyFile();
        assertThat(root.resolve("new")).doesNotExist();
    }

    @Test
    void aReadOnlyRootLeavesTheVolumesWritable() throws Exception {
        isWritable = false;

        assertThat(
                        run(
                                "for d in /etc /tmp /app /data /dev/shm; do touch $d/x 2>/dev/null && echo $d; done"))
                .containsExactly("/data", "/dev/shm");
    }

    @Test
    void aFileOfTheImageKeepsItsInodeAndTimeWhenItIsCopiedUp() throws Exception {
        Path file =
                Files.createLink(
                        root.resolve("var/tmp/file"), Files.createFile(folder.resolve("layer")));
        Files.setLastModifiedTime(file, FileTime.fromMillis(7_000));

        List<String> lines =
                run(
                        """
                        stat -c '%i %Y %h' /var/tmp/file
                        python3 -Bc 'import os; os.rename("/var", "/moved")'
                        ln /moved/tmp/file /link
                        stat -c '%i %Y %h' /link
                        """);

        String inode = lines.getFirst().replaceFirst(" .*", "");
        assertThat(lines).containsExactly(inode + " 7 1", inode + " 7 2");
    }

    /// MariaDB does not sync a log that is on the device of `/dev/shm`.
    @Test
    void eachMountHasItsOwnDeviceAndIsAMountPoint() throws Exception {
        mounts.add(new Mount(Files.createDirectory(folder.resolve("logs")), "/data/my logs", true));
        String script =
                """
                touch /data/file
                stat -c %d / /app/main /data /data/file '/data/my logs' /dev/shm /proc | uniq | wc -l
                for d in /app /data '/data/my logs'; do mountpoint -q "$d" && echo "$d"; done
                df --output=target,fstype /data/file /dev/shm /app | tail -3 | xargs
                stat -f -c %T /dev/shm
                python3 -Bc 'import os; print(os.path.ismount("/data"), os.path.ismount("/app"))'
                """;

        assertThat(run(script))
                .containsExactly(
                        "5",
                        "/data",
                        "/data/my logs",
                        "/data ext4 /dev/shm tmpfs / ext4",
                        "tmpfs",
                        "True False");
    }

    /// The heartbeat of gunicorn's workers.
    @ParameterizedTest
    @ValueSource(strings = {"fchmod(fd, 1)", "fchown(fd, 7, 7)"})
    void aChangeOfStatusMovesOnlyTheCtimeOfAnUnlinkedFile(String call) throws Exception {
        String python =
                """
                python3 -Bc 'import os, time
                fd = os.open("/tmp/beat", os.O_CREAT)
                os.unlink("/tmp/beat")
                time.sleep(5)
                os.%s
                print(round(time.time() - os.fstat(fd).st_ctime), round(time.time() - os.fstat(fd).st_mtime))'
                """
                        .formatted(call);

        assertThat(run(python)).containsExactly("0 5");
    }

    @Test
    void aPowerFailureHitsOnlyThePartsOfTheImageThatAreOnTheDisk() throws Exception {
        Files.writeString(root.resolve("app/old"), "old\n");

        runAndLosePower(
                "echo a >/etc/a; sync /etc/a; echo b >/app/b; mv /app/b /etc; echo c >/etc/c; echo lost | tee /app/main >/app/new; rm /app/old");

        assertThat(run("cat /etc/? /app/*; ls /app"))
                .containsExactly("a", "b", "c", "old", "main", "old");
        assertThat(disk("one").syncedDurableFiles()).singleElement().asString().endsWith("/etc/a");
    }

    @Test
    void machinesShareTheLocksFifosSocketsAndOwnersOfAVolume() throws Exception {
        shareData();
        String socket = "python3 -Bc 'import os, socket; s = socket.socket(socket.AF_UNIX); %s'";

        machines.run(
                start(
                        "one",
                        "cd /data; mkfifo fifo; chown 5 fifo; flock lock sh -c 'sleep 2; echo first'; echo piped >fifo; "
                                + socket.formatted(
                                        "s.bind(\"new\"); os.rename(\"new\", \"s\"); s.listen(); s.accept()[0].send(b\"sent\")")),
                start(
                        "two",
                        "cd /data; sleep 1; flock lock echo second; cat fifo; stat -c %u fifo; sleep 1; "
                                + socket.formatted("s.connect(\"s\"); print(s.recv(9).decode())")));

        assertThat(machines.printed).containsExactly("first", "second", "piped", "5", "sent");
    }

    @Test
    void aSemaphoreInASharedFileWakesAnotherMachine() throws Exception {
        shareData();
        Files.write(folder.resolve("data/semaphore"), new byte[32]);
        String python =
                """
                python3 -Bc 'import ctypes, mmap, os
                libc = ctypes.CDLL(None)
                sem = (ctypes.c_char * 32).from_buffer(mmap.mmap(os.open("/data/semaphore", os.O_RDWR), 32))
                """;

        machines.run(
                start("one", python + "libc.sem_init(sem, 1, 0); libc.sem_wait(sem)'; echo woken"),
                start("two", "sleep 1; echo posts; " + python + "libc.sem_post(sem)'"));

        assertThat(machines.printed).containsExactly("posts", "woken");
    }

    @Test
    void aPowerFailureSparesWhatAnotherMachineHasOpenOrHasSynced() throws Exception {
        SharedFiles shared = shareData();
        start(
                "two",
                "cd /data; sleep 0.5; sync synced; echo two >dir/own; exec 3<open; sleep 2; grep -r . | sort");

        runAndLosePower(
                "cd /data; mkdir dir; for f in closed synced open late; do echo one >$f; done");

        assertThat(machines.printed).containsExactly("dir/own:two", "open:one", "synced:one");
        assertThat(folder.resolve("data/late")).doesNotExist();
        assertThat(shared.spared()).containsExactly(folder.resolve("data/open"));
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

    private LinuxProgram startContainer(boolean init, String script) throws Exception {
        machines.container = new ContainerOptions(init, false, false, Map.of());
        LinuxProgram container = start("one", script);
        machines.container = null;
        machines.world.scheduler.run(Duration.ofSeconds(1).toNanos());
        return container;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommandSeesAndSignalsTheProcessesOfItsContainerAndEndsWithIt(boolean init)
            throws Exception {
        LinuxProgram container = startContainer(init, "trap 'exit 3' USR1; sleep 100 & wait");
        LinuxProgram command =
                start("one", "grep -hx sleep /proc/[0-9]*/comm; kill -USR1 1; sleep 1; echo late");
        machines.run(container, command);

        assertThat(machines.printed).containsExactly("sleep");
        assertThat(List.of(container.exitCode(), command.exitCode())).containsExactly(3, 137);
    }

    @Test
    void aCommandExitsBeforeItsDaemon() throws Exception {
        LinuxProgram container = startContainer(false, "sleep 100");
        LinuxProgram command = start("one", "sleep 10 &");
        List<String> states = new ArrayList<>();
        for (int seconds : List.of(5, 20)) {
            machines.world.scheduler.run(Duration.ofSeconds(seconds).toNanos());
            states.add("exited " + command.hasExited() + ", over " + command.isOver());
        }
        machines.run(container, command);

        assertThat(states).containsExactly("exited true, over false", "exited true, over true");
    }

    /// The children of a command that fails are killed.
    @ParameterizedTest
    @CsvSource({"0, 0", "5, 9"})
    void processOneAdoptsTheOrphansOfACommand(int exitCode, String orphanStatus) throws Exception {
        LinuxProgram container =
                startContainer(
                        false, "sleep 100 & exec python3 -BSc 'import os; print(os.wait()[1])'");
        LinuxProgram command = start("one", "sleep 2 & sleep 1; exit " + exitCode);
        machines.world.scheduler.run(Duration.ofSeconds(10).toNanos());
        boolean hasEndedEarly = container.isOver();
        machines.run(container, command);

        assertThat(hasEndedEarly).isTrue();
        assertThat(machines.printed).containsExactly(orphanStatus);
        assertThat(command.exitCode()).isEqualTo(exitCode);
    }
}
