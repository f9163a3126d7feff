package dev.ordeal.nemesis.helper;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.ordeal.nemesis.cluster.UserCache;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

/// The helper's executable for one kind of processor, as it is in our jar.
public final class HelperProgram {
    /// Its path in a container. The helper recognizes other helpers by this file name.
    public static final String IN_CONTAINER = "/ordeal-helper";

    /// While this file is in a node's folder, the helper waits with starting the node's programs.
    public static final String GATE = "held";

    private static final int TAR_BLOCK = 512;

    private final byte[] bytes;

    private HelperProgram(byte[] bytes) {
        this.bytes = bytes;
    }

    /// The helper for a processor.
    ///
    /// @param architecture as Java or Docker names it
    /// @throws IOException if there is no helper for it
    public static HelperProgram of(String architecture) throws IOException {
        return new HelperProgram(
                switch (architecture) {
                    case "amd64", "x86_64" -> resource("helper-x86_64");
                    case "arm64", "aarch64" -> resource("helper-aarch64");
                    default ->
                            throw new IOException(
                                    "Ordeal's helper runs on x86-64 and arm64, but not on "
                                            + architecture);
                });
    }

    static byte[] resource(String name) {
        try (InputStream in = HelperProgram.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes the helper for this machine into the user's cache, unless it is there, and returns its path.
    public static Path installed() throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IOException("only Linux lets Ordeal shift the clock of a process");
        }
        HelperProgram program = of(System.getProperty("os.arch"));
        Path directory = UserCache.directory().resolve("helper-" + program.version());
        Path file = directory.resolve(IN_CONTAINER.substring(1));
        if (!Files.exists(file)) {
            Path written = Files.createTempFile(Files.createDirectories(directory), "new", "");
            Files.write(written, program.bytes);
            Files.setPosixFilePermissions(written, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.move(written, file, ATOMIC_MOVE);
        }
        return file;
    }

    /// Lists the arguments with which the mode `init` starts the companions of a node, and then its program; see `init.c`.
    ///
    /// @param folder the node's, as the helper sees it. It gets the logs
    public static List<String> listInitArguments(Path folder, Launch launch, GracefulStop stop) {
        List<Launch.Companion> programs = new ArrayList<>(launch.companions());
        programs.add(new Launch.Companion("node", launch.command()));
        List<String> arguments =
                new ArrayList<>(
                        List.of(folder.resolve(GATE).toString(), Integer.toString(stop.signal())));
        for (Launch.Companion program : programs) {
            arguments.add(folder.resolve(program.name() + ".log").toString());
            arguments.add(Integer.toString(program.command().size()));
            arguments.addAll(program.command());
        }
        return arguments;
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /// Changes with the content.
    public String version() {
        return HexFormat.of().toHexDigits(UUID.nameUUIDFromBytes(bytes).getMostSignificantBits());
    }

    /// A tar archive with only [#IN_CONTAINER].
    public byte[] archive() {
        int blocks = 1 + Math.ceilDiv(bytes.length, TAR_BLOCK) + 2;
        ByteBuffer tar = ByteBuffer.allocate(blocks * TAR_BLOCK);
        tar.put(0, IN_CONTAINER.substring(1).getBytes(US_ASCII));
        // The mode, owner, group, size and time, a blank checksum, and the type of a regular file.
        String fields =
                String.format(
                        Locale.ROOT,
                        "%07o %07o %07o %011o %011o %8s0",
                        0755,
                        0,
                        0,
                        bytes.length,
                        0,
                        "");
        tar.put(100, fields.getBytes(US_ASCII));
        tar.put(257, ("ustar\0" + "00").getBytes(US_ASCII));
        int checksum = IntStream.range(0, TAR_BLOCK).map(tar::get).sum();
        tar.put(148, String.format(Locale.ROOT, "%07o", checksum).getBytes(US_ASCII));
        return tar.put(TAR_BLOCK, bytes).array();
    }
}
