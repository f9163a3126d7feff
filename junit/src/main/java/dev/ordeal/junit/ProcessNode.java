package dev.ordeal.junit;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

final class ProcessNode implements ChaosNode {
    private static final int SIGKILL = 128 + 9;
    private static final int SIGTERM = 128 + 15;

    private final Callable<Process> starter;
    private final Address address;
    private final @Nullable ChaosLinks links;
    private Process process;

    /// The file to which the process writes; null: it is none of its own, or unknown.
    private @Nullable Path output;

    private int skipped;

    private String earlier = "";

    /// @param links null: the processes reach each other directly
    ProcessNode(
            Process process, Callable<Process> start, Address address, @Nullable ChaosLinks links) {
        this.process = process;
        this.starter = start;
        this.address = address;
        this.links = links;
        LeftProcesses.add(process);
        follow();
    }

    /// Finds the output where the system shows it, and skips what earlier processes wrote there.
    private void follow() {
        try {
            output = null;
            Path file = file(Long.toString(process.pid()));
            if (Files.isRegularFile(file) && !file.equals(file("self"))) {
                skipped = Math.toIntExact(Files.size(file));
                output = file;
            }
        } catch (IOException e) {
            // It has ended already, or this system shows no files of processes.
        }
    }

    private static Path file(String process) throws IOException {
        return Files.readSymbolicLink(Path.of("/proc", process, "fd", "2"));
    }

    @Override
    public synchronized String log() throws IOException {
        if (output == null) {
            return earlier;
        }
        byte[] all = Files.readAllBytes(output);
        int from = Math.min(skipped, all.length);
        return earlier + new String(all, from, all.length - from, StandardCharsets.UTF_8);
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public synchronized void kill() throws IOException {
        try {
            process.destroyForcibly().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public synchronized void start() throws IOException {
        earlier = log();
        try {
            process = starter.call();
            LeftProcesses.add(process);
            follow();
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the process could not be started again: " + e, e);
        }
    }

    @Override
    public void pause() throws IOException {
        signal("STOP", State.PAUSED);
    }

    @Override
    public void resume() throws IOException {
        signal("CONT", State.RUNNING);
    }

    /// The signal is sent at once, but takes effect a moment later.
    private synchronized void signal(String name, State then) throws IOException {
        Commands.run(List.of("kill", "-" + name, Long.toString(process.pid())), Path.of("."));
        while (process.isAlive() && state() != then) {
            Thread.onSpinWait();
        }
    }

    @Override
    public Optional<String> whyNoCuts() {
        return links == null ? ChaosNode.super.whyNoCuts() : Optional.empty();
    }

    @Override
    public void cutFrom(ChaosNode other) {
        Objects.requireNonNull(links).cut(other.address(), address);
    }

    @Override
    public void openTo(ChaosNode other) {
        Objects.requireNonNull(links).open(other.address(), address);
    }

    @Override
    public boolean reaches(ChaosNode other) throws IOException {
        return Objects.requireNonNull(links).reaches(address, other.address());
    }

    @Override
    public synchronized String exit() {
        return exit(process.exitValue());
    }

    /// A test ends its processes with signals.
    static String exit(long code) {
        return code == SIGKILL || code == SIGTERM ? "" : ExitWords.of(code);
    }

    @Override
    public synchronized State state() throws IOException {
        if (!process.isAlive()) {
            return State.DOWN;
        }
        String pid = Long.toString(process.pid());
        Path stat = Path.of("/proc", pid, "stat");
        String state;
        if (Files.exists(stat)) {
            String text = Files.readString(stat);
            state = text.substring(text.lastIndexOf(')') + 2);
        } else {
            state = Commands.run(List.of("ps", "-o", "state=", "-p", pid), Path.of("."));
        }
        return state.startsWith("T") ? State.PAUSED : State.RUNNING;
    }
}
