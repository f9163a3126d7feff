package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.HelperProgram;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// What [ContainerFaults] and [ContainerFiles] need from a Docker engine. It is reached in the same way as the nodes' containers are.
public interface ContainerEngine {
    /// Uses the command `docker`, with the user's context and credentials.
    static ContainerEngine ofCommand() {
        return new CommandEngine();
    }

    static ContainerEngine of(DockerClient docker) {
        return new DockerJavaEngine(docker);
    }

    /// A running container.
    ///
    /// @param pidMode empty if it has a PID namespace of its own
    /// @param addresses its address on each network; one of IPv6 only where it has no other
    record Inspection(
            String pidMode,
            String networkMode,
            SortedMap<String, String> addresses,
            boolean hasIpv6) {
        /// Takes the addresses by network, which are empty where the container has none.
        static Inspection of(
                String pidMode,
                String networkMode,
                Map<String, String> ipv4,
                Map<String, String> ipv6) {
            SortedMap<String, String> addresses = new TreeMap<>(ipv4);
            addresses.replaceAll((network, address) ->
                    address.isEmpty() ? ipv6.getOrDefault(network, "") : address);
            addresses.values().removeIf(String::isEmpty);
            return new Inspection(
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

    /// Makes an image that has only the helper, unless there is one with this name.
    void makeImage(String name, HelperProgram helper) throws IOException;

    /// The name of the image with the helper for the engine's processor. It is made if it is missing.
    default String helperImage() throws IOException {
        HelperProgram program = HelperProgram.of(architecture());
        String name = "ordeal-helper:" + program.version();
        makeImage(name, program);
        return name;
    }

    Inspection inspect(String container) throws IOException;

    HelperProcess run(HelperContainer container) throws IOException;

    /// A tar archive of a file or a directory. The container need not run.
    ///
    /// @throws java.nio.file.NoSuchFileException if it has none at this path
    InputStream copyFrom(String container, String path) throws IOException;

    /// Unpacks a tar archive in a directory of the container, with the owners that the archive names.
    void copyTo(String container, String directory, byte[] archive) throws IOException;
}
