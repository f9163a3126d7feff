package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.HelperProgram;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What [ContainerFaults] and [ContainerFiles] need from a Docker engine. It is reached in the same way as the nodes' containers are.
public interface ContainerEngine {
    /// Uses the command `docker`, with the user's context and credentials.
    static ContainerEngine ofCommand(EngineCalls calls) {
        return new CommandEngine(calls);
    }

    static ContainerEngine of(DockerClient docker, EngineCalls calls) {
        return new DockerJavaEngine(GuardedClient.of(docker, calls));
    }

    /// The engine has no container with the given name or id.
    final class NoSuchContainer extends IOException {
        private static final long serialVersionUID = 1;

        NoSuchContainer(String container) {
            super("there is no container " + container);
        }
    }

    /// The state of a container.
    ///
    /// @param isRunning also while it is paused, but not while it waits for its restart policy
    /// @param startedAt when it was last started, on the engine's clock
    record State(
            String id,
            boolean isRunning,
            boolean isPaused,
            Instant startedAt,
            boolean wasOutOfMemory,
            boolean hasMemoryLimit) {}

    /// Something that the engine has done or seen, such as `kill` or `die`.
    ///
    /// @param container the id of the container or other object that it is about
    /// @param signal the number of the signal, if the action is `kill`
    record Event(Instant time, String container, String action, String signal) {}

    /// The events of a period, the oldest first.
    ///
    /// @param now the end of the log, on the engine's clock
    record EventLog(List<Event> events, Instant now) {}

    /// The state and the namespaces of a container.
    ///
    /// @param image its name, with the id that tells two builds of one tag apart
    /// @param command its entry point with all arguments
    /// @param pidMode empty if it has a PID namespace of its own
    /// @param addresses its address on each network; one of IPv6 only where it has no other
    record Inspection(
            State state,
            String image,
            List<String> command,
            String pidMode,
            String networkMode,
            SortedMap<String, String> addresses,
            boolean hasIpv6) {
        /// Takes the addresses by network, which are empty where the container has none.
        static Inspection of(
                State state,
                String image,
                List<String> command,
                String pidMode,
                String networkMode,
                Map<String, String> ipv4,
                Map<String, String> ipv6) {
            SortedMap<String, String> addresses = new TreeMap<>(ipv4);
            addresses.replaceAll((network, address) ->
                    address.isEmpty() ? ipv6.getOrDefault(network, "") : address);
            addresses.values().removeIf(String::isEmpty);
            return new Inspection(
                    state,
                    image,
                    command,
                    pidMode,
                    networkMode,
                    addresses,
                    !ipv6.values().stream().allMatch(String::isEmpty));
        }
    }

    /// A container with only the helper. The engine removes it when the helper ends.
    ///
    /// @param mode the helper's argument
    /// @param pidMode and `networkMode` as for `docker run`
    /// @param devices that it gets under the same path
    record HelperContainer(
            String image,
            String mode,
            String pidMode,
            String networkMode,
            List<String> capabilities,
            List<String> devices,
            Map<String, String> sysctls,
            Map<String, String> labels) {}

    /// The engine's processor: `amd64`.
    String architecture() throws IOException;

    /// The version of the kernel on which its containers run.
    String kernel() throws IOException;

    /// Makes an image that has only the helper, unless there is one with this name.
    void makeImage(String name, HelperProgram helper) throws IOException;

    /// The name of the image with the helper for the engine's processor. It is made if it is missing.
    default String helperImage() throws IOException {
        HelperProgram program = HelperProgram.of(architecture());
        String name = "ordeal-helper:" + program.version();
        makeImage(name, program);
        return name;
    }

    /// Inspects a container, whether or not it runs.
    ///
    /// @throws NoSuchContainer if it was removed
    Inspection inspect(String container) throws IOException;

    /// Returns the events that the engine still remembers, from this time of its own clock until now.
    EventLog events(Instant since) throws IOException;

    /// Formats a time as the engine's filters take it.
    static String formatTime(Instant time) {
        return String.format(Locale.ROOT, "%d.%09d", time.getEpochSecond(), time.getNano());
    }

    static Instant parseTime(@Nullable String text) throws IOException {
        try {
            return OffsetDateTime.parse(String.valueOf(text)).toInstant();
        } catch (DateTimeParseException e) {
            throw new IOException("the engine gave a time that cannot be read: " + text, e);
        }
    }

    HelperProcess run(HelperContainer container) throws IOException;

    /// A tar archive of a file or a directory. The container need not run.
    ///
    /// @throws java.nio.file.NoSuchFileException if it has none at this path
    InputStream copyFrom(String container, String path) throws IOException;

    /// Unpacks a tar archive in a directory of the container, with the owners that the archive names.
    void copyTo(String container, String directory, byte[] archive) throws IOException;
}
