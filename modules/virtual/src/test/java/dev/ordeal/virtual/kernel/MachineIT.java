package dev.ordeal.virtual.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.process.ContainerOptions;
import dev.ordeal.virtual.kernel.process.Rlimit;
import dev.ordeal.virtual.kernel.process.Rlimit.Limit;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a program finds on a simulated machine, and what it does not reach from there.
@Tag("smoke")
@Timeout(120)
final class MachineIT {
    @TempDir private Path folder;

    private List<String> run(String script, long seed) throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder.resolve("run-" + seed), seed);
        machines.run(machines.start("one", List.of("/bin/sh", "-c", script)));
        return machines.printed;
    }

    @Test
    void aRealProcessCannotBeEnded() throws IOException, InterruptedException {
        Process real = new ProcessBuilder("sleep", "60").start();
        try {
            assertThat(run("kill -9 " + real.pid() + " 2>/dev/null || echo nobody", 1))
                    .containsExactly("nobody");
            assertThat(real.isAlive()).isTrue();
        } finally {
            real.destroyForcibly();
        }
    }

    @Test
    void aRealServerCannotBeReached() throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String connect = "exec 3<>/dev/tcp/127.0.0.1/" + server.getLocalPort();
            SimulatedMachines machines = new SimulatedMachines(folder, 1);
            machines.run(machines.start("one", List.of("/bin/bash", "-c", connect)));
            assertThat(machines.printed).anyMatch(line -> line.contains("Connection refused"));
        }
    }

    @Test
    void aFileOutsideOfItsFolderStaysAsItIs() throws IOException, InterruptedException {
        Path outside = Files.writeString(folder.resolve("outside"), "kept");
        Path home = Path.of(System.getProperty("user.home"), "ordeal-must-not-write-this");

        List<String> printed =
                run("echo x > %s; rm -f %s; touch %s".formatted(outside, outside, home), 1);

        assertThat(printed)
                .anyMatch(line -> line.startsWith("ordeal: the program wants to write " + home));
        assertThat(outside).hasContent("kept");
        assertThat(home).doesNotExist();
    }

    @Test
    void itsTerminalsAreItsOwn() throws IOException, InterruptedException {
        String realDevice = "" + Files.getAttribute(Path.of("/dev/pts"), "unix:dev");
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        LinuxProgram program = machines.start("one", List.of("/bin/sh", "-c", "sleep 9"));
        machines.world.scheduler.run(1_000_000_000);
        Path own =
                Path.of(
                        "/proc/"
                                + program.processes().alive().getFirst().hostPid
                                + "/root/dev/pts");
        String ownDevice = "" + Files.getAttribute(own, "unix:dev");
        machines.run(program);

        assertThat(ownDevice).isNotEqualTo(realDevice);
    }

    @Test
    void aNewTerminalIsRefusedAndNamed() throws IOException, InterruptedException {
        assertThat(run("cat /dev/ptmx 2> /dev/null || echo refused", 1))
                .containsExactly(
                        "ordeal: unsupported system call openat (terminals): returned EPERM",
                        "refused");
    }

    @Test
    void itsLinuxIsTheSameOnEachRealMachine() throws IOException, InterruptedException {
        assertThat(run("uname -snrm; cat /proc/version /proc/sys/kernel/osrelease", 1))
                .containsExactly(
                        "Linux one 5.19.0 " + Architecture.CURRENT.machine,
                        "Linux version 5.19.0 #1 SMP",
                        "5.19.0");
    }

    /// A read-only file system lets pipes be opened, and the program would wait there in real time.
    @Test
    void aRealPipeIsNeitherWrittenNorRead() throws IOException, InterruptedException {
        Path pipe = folder.toRealPath().resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        String script =
                """
                exec 2>/dev/null; ln -s "$0" link
                (echo x > link) || echo not written; (: < link) || echo not read
                """;
        try (var bothEnds = new RandomAccessFile(pipe.toFile(), "rw")) {
            SimulatedMachines machines = new SimulatedMachines(folder, 1);
            machines.run(machines.start("one", List.of("/bin/sh", "-c", script, pipe.toString())));

            assertThat(machines.printed)
                    .containsExactly(
                            "ordeal: unsupported system call openat (pipes and devices of the real machine, such as "
                                    + pipe
                                    + "): returned EPERM",
                            "not written",
                            "not read");
            bothEnds.write('-');
            assertThat(bothEnds.read()).isEqualTo('-');
        }
    }

    @Test
    void itsProcessorsAndInterfacesAreNotThoseOfTheRealMachine()
            throws IOException, InterruptedException {
        String script =
                """
                getconf _NPROCESSORS_CONF; cd /sys
                echo devices/system/*/cpu* class/net/* block/*; cat class/net/eth0/address /proc/partitions
                """;
        assertThat(run(script, 1))
                .containsExactly(
                        "1",
                        "devices/system/cpu/cpu0 class/net/eth0 class/net/lo block/*",
                        "02:00:0a:00:00:01");
    }

    /// Start scripts tune the kernel. The setting here is one of the few that a machine has for itself, and the folder is none to remount.
    @Test
    void theKernelsSettingsStayAsTheyAre() throws IOException, InterruptedException {
        String script =
                """
                exec 2>/dev/null; echo other > /proc/sys/kernel/hostname; hostname
                python3 -S -c 'import ctypes; print(ctypes.CDLL(None).mount(0, b"missing", 0, 32, 0))'
                """;
        assertThat(run(script, 1))
                .containsExactly(
                        "ordeal: the program wants to write /proc/sys/kernel/hostname, which it cannot: it has its directory, and /tmp for itself",
                        "one",
                        "ordeal: unsupported system call mount (MS_REMOUNT): returned EPERM",
                        "-1");
    }

    @Test
    void noSocketIsMadeOutsideOfItsFolder() throws IOException, InterruptedException {
        Path outside = folder.resolve("socket");
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        String bind = "import socket; socket.socket(socket.AF_UNIX).bind('%s')".formatted(outside);
        machines.run(machines.start("one", List.of("python3", "-S", "-c", bind)));

        assertThat(machines.printed).last().asString().contains("Error: [Errno");
        assertThat(outside).doesNotExist();
    }

    @Test
    void itHasANameAndATimeOfItsOwn() throws IOException, InterruptedException {
        assertThat(run("hostname; date +%Y-%m-%d; sleep 86400; date +%Y-%m-%d", 1))
                .containsExactly("one", "2027-01-15", "2027-01-16");
    }

    /// A JVM reads them when it starts, and containers that come and go change the real ones.
    @Test
    void eachWritableMappingHasADirtyPage() throws IOException, InterruptedException {
        String script =
                "grep -A2 $(grep stack /proc/$$/maps | cut -d' ' -f1) /proc/$$/smaps | tail -n 1";

        assertThat(run(script, 1)).containsExactly("Shared_Dirty: 4 kB");
    }

    @Test
    void itsMountsAndCountersAreNotThoseOfTheRealMachine()
            throws IOException, InterruptedException {
        String script =
                """
                cut -d' ' -f5 /proc/self/mountinfo | xargs; cat /proc/self/cgroup
                cat /proc/cgroups 2>/dev/null || echo no groups
                getconf _NPROCESSORS_ONLN; sleep 100; cut -d. -f1 /proc/uptime; grep -c ^cpu /proc/stat
                cut -d' ' -f10-17,22,24 /proc/$$/stat; grep VmRSS /proc/self/status | xargs
                """;
        assertThat(run(script, 1))
                .containsExactly(
                        "/ /proc /dev /sys /tmp /var/tmp /dev/shm /tmp/own",
                        "0::/",
                        "no groups",
                        "1",
                        "100",
                        "2",
                        "0 0 0 0 0 0 0 0 0 16384",
                        "VmRSS: 65536 kB");
    }

    @Test
    void theKernelsFilesHaveItsTimes() throws IOException, InterruptedException {
        String script =
                """
                files='/proc /proc/self /proc/self/fd/1 /proc/1/stat /dev /dev/null /dev/stdin /sys /etc/hosts'
                (stat -c '%X %Y %Z' $files; stat -L -c '%X %Y %Z' $files) | sort -u
                """;
        assertThat(run(script, 1)).containsExactly("1800000000 1800000000 1800000000");
    }

    @ParameterizedTest
    @CsvSource({"2020-01-01T00:00:00Z", "2030-01-01T00:00:00Z"})
    void aFileOfTheHostKeepsItsTime(Instant time) throws IOException, InterruptedException {
        Path file = Files.createDirectories(folder.resolve("run-1")).resolve("module.py");
        Files.setLastModifiedTime(Files.createFile(file), FileTime.from(time));

        String seconds = String.valueOf(time.getEpochSecond());
        assertThat(run("stat -c %Y " + file + "; date +%s -r " + file, 1))
                .containsExactly(seconds, seconds);
    }

    @Test
    void outputThroughAnotherProcessOrALinkIsInTheLog() throws IOException, InterruptedException {
        String script =
                "(echo child >> /proc/$$/fd/1) > /dev/null; ln -s /dev/stdout log; echo link > log";
        assertThat(run(script, 1)).containsExactly("child", "link");
    }

    /// Real file systems use the inodes of deleted files again, if no other process is faster.
    @Test
    void eachNewFileHasANewInode() throws IOException, InterruptedException {
        String script = "for i in 1 2 3; do : > file; stat -c %i file; rm file; done";
        assertThat(run(script, 1)).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void pipesAndSocketsHaveTheNumbersOfItsMachine() throws IOException, InterruptedException {
        String script =
                """
                python3 -S -c '
                import fcntl, os, socket
                pipe, local, file = os.pipe()[0], socket.socket(socket.AF_UNIX), open("file", "w")
                fcntl.flock(file, fcntl.LOCK_EX)
                folder = os.open("/proc/self/fd", os.O_RDONLY)
                for each in pipe, local.fileno(), file.fileno():
                    said = [os.readlink(str(each), dir_fd=folder), *open(f"/proc/self/fdinfo/{each}").readlines()[2:]]
                    print(*" ".join(said).replace(str(os.fstat(each).st_ino), "N").split())
                '
                """;
        assertThat(run(script, 1))
                .satisfiesExactly(
                        pipe -> assertThat(pipe).isEqualTo("pipe:[N] mnt_id: 1 ino: N"),
                        local -> assertThat(local).startsWith("socket:[N] mnt_id: 1 ino: N"),
                        file ->
                                assertThat(file)
                                        .endsWith(
                                                "ino: N lock: 1: FLOCK ADVISORY WRITE 0 00:01:N 0 EOF"));
    }

    @Test
    void itInheritsNoSignalsOfTheRealMachine() throws IOException, InterruptedException {
        assertThat(run("grep -E 'Sig(Blk|Ign)' /proc/self/status | cut -f2; umask", 1))
                .containsExactly("0000000000000000", "0000000000000000", "0022");
    }

    @Test
    void aProgramOutlivesTheThreadThatStartedIt() throws Exception {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        var start =
                new FutureTask<>(
                        () -> machines.start("one", List.of("/bin/sh", "-c", "sleep 1; exit 7")));
        Thread.ofPlatform().start(start).join();
        machines.run(start.get());

        assertThat(start.get().exitCode()).isEqualTo(7);
    }

    @Test
    void aTrialFindsNoObstacleWhereProgramsRun() throws IOException, InterruptedException {
        assertThat(run("echo runs", 1)).containsExactly("runs");
        assertThat(Requirements.whyNot()).isEmpty();
    }

    /// Programs follow them.
    @Test
    void itsLimitsAreTheSameOnEachRealMachine() throws IOException, InterruptedException {
        assertThat(
                        run(
                                "ulimit -n; ulimit -Hn; ulimit -s; ulimit -c; ulimit -n 500000; grep files /proc/self/limits | xargs",
                                1))
                .containsExactly(
                        "1024", "1048576", "8192", "0", "Max open files 500000 500000 files");
    }

    @Test
    void aContainerAndItsCommandsStartWithItsUlimits() throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        Map<Rlimit, Limit> ulimits =
                Map.of(Rlimit.NOFILE, new Limit(8, 16), Rlimit.NPROC, new Limit(5, 5));
        String script =
                "echo $(ulimit -n) $(ulimit -Hn) $(ulimit -u) $(ulimit -l); exec 2>/dev/null; ulimit -n 17 || true 8</dev/null || echo full";
        machines.container = new ContainerOptions(false, false, false, ulimits);
        LinuxProgram container = machines.start("one", List.of("/bin/sleep", "9"));
        machines.container = null;

        machines.run(container, machines.start("one", List.of("/bin/bash", "-c", script)));

        assertThat(machines.printed).containsExactly("8 16 5 unlimited", "full");
    }

    @Test
    void temporaryFilesStayWhenItsProgramsEnd() throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        machines.run(machines.start("one", List.of("/bin/sh", "-c", "echo x > /tmp/kept")));
        machines.run(machines.start("one", List.of("/bin/cat", "/tmp/kept")));
        machines.run(machines.start("two", List.of("/bin/ls", "/tmp/kept")));

        assertThat(machines.printed).element(0).isEqualTo("x");
        assertThat(machines.printed).element(1).asString().contains("No such file");
    }

    @Test
    void itReadsTheFolderOfANeighbourAndCannotChangeIt() throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        machines.run(machines.start("one", List.of("/bin/sh", "-c", "echo kept > data")));
        machines.neighbours.put(Path.of("/tmp/one"), machines.own("one"));
        String script = "cat ../one/data; rm -f ../one/data 2>/dev/null || echo refused";
        machines.run(machines.start("two", List.of("/bin/sh", "-c", script)));

        assertThat(machines.printed).containsExactly("kept", "refused");
        assertThat(machines.own("one").resolve("data")).hasContent("kept");
    }

    @Test
    void aKilledProgramLeavesNothing() throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        LinuxProgram program =
                machines.start("one", List.of("/bin/sh", "-c", "sleep 4711 & sleep 4712"));
        machines.world.scheduler.run(1_000_000_000L);
        machines.world.crash(program);

        assertThat(program.exitCode()).isEqualTo(137);
        assertThat(ProcessHandle.allProcesses())
                .noneMatch(each -> each.info().commandLine().orElse("").startsWith("sleep 471"));
    }

    /// Threads, chance, time and the kernel's numbers: all of it comes from the seed.
    @Test
    void theSameSeedGivesTheSameRun() throws IOException, InterruptedException {
        String script =
                """
                for i in 1 2 3 4 5; do (sleep 0.0$i; echo $i $$ $(od -An -N8 -tx8 /dev/urandom)) & done
                wait; ls -i | wc -l; date +%N; stat -f -c %f /
                cd /proc; cat sys/kernel/random/uuid ./uptime vmstat 1/cmdline thread-self/stat self/io
                """;
        List<String> first = run(script, 1);
        List<String> again = new Again(folder.resolve("again")).run(script);

        assertThat(again).isEqualTo(first);
        assertThat(run(script, 2)).isNotEqualTo(first);
    }

    private record Again(Path folder) {
        List<String> run(String script) throws IOException, InterruptedException {
            SimulatedMachines machines = new SimulatedMachines(folder, 1);
            machines.run(machines.start("one", List.of("/bin/sh", "-c", script)));
            return machines.printed;
        }
    }

    /// The real file system may be tmpfs, which answers otherwise.
    @Test
    void itsDiskAnswersAsExt4() throws IOException, InterruptedException {
        String script =
                """
                exec 2>&1
                for size in 512 100; do
                  python3 -S -c "import mmap, os; print(os.write(os.open('a', os.O_CREAT | os.O_RDWR | os.O_DIRECT), mmap.mmap(-1, $size)))" 2>&1 | tail -1
                done
                printf abc > b; fallocate --zero-range -o 1 -l 3 b; od -An -tx1 b
                for size in 1T 32T; do fallocate -l $size b 2>&1 | sed 's/.*: //'; done
                """;

        assertThat(run(script, 1))
                .containsExactly(
                        "512",
                        "OSError: [Errno 22] Invalid argument",
                        " 61 00 00 00",
                        "No space left on device",
                        "File too large");
    }

    @ParameterizedTest
    @CsvSource({
        "exit 1, 1, 0",
        "kill -SEGV $$, 139, 0",
        "(kill -9 $$; sleep 9), 137, 0",
        "exit 0, 0, 1"
    })
    void onlyAfterASuccessDoChildrenLiveOn(String end, int exitCode, int lines)
            throws IOException, InterruptedException {
        SimulatedMachines machines = new SimulatedMachines(folder, 1);
        LinuxProgram program =
                machines.start(
                        "one", List.of("/bin/sh", "-c", "(sleep 5; echo daemon) & " + end + "; :"));

        machines.run(program);

        assertThat(program.exitCode()).isEqualTo(exitCode);
        assertThat(machines.printed).hasSize(lines);
    }
}
