package dev.ordeal.descriptions.fetch;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.nemesis.cluster.Sha256;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Files of Maven Central with known size and SHA-256.
///
/// @param central the address of Maven Central or of its mirror, with a slash at the end
/// @param repository the user's local Maven repository, whose files are not downloaded again
record PinnedFiles(URI central, Path repository, ProxySelector proxies, List<Pin> pins)
        implements Fetched.Source {
    private static final Duration CONNECT = Duration.ofSeconds(20);

    /// A download that takes longer is cancelled, because its connection hangs.
    private static final Duration LONGEST = Duration.ofMinutes(15);

    /// @param artifact `maven:GROUP:ARTIFACT:VERSION`, or `archive:…` for a jar of which only the archives in it are kept, unpacked
    record Pin(String artifact, long bytes, String sha256) {
        private boolean isArchive() {
            return artifact.startsWith("archive:");
        }

        private Path fileIn(Path folder) {
            return folder.resolve(Path.of(path()).getFileName());
        }

        private String path() {
            String[] words = artifact.split(":", -1);
            return "%s/%s/%s/%s-%s.jar"
                    .formatted(words[1].replace('.', '/'), words[2], words[3], words[2], words[3]);
        }
    }

    static PinnedFiles forUser(List<Pin> pins) {
        Path home = Path.of(System.getProperty("user.home"));
        MavenSettings settings = MavenSettings.read(home.resolve(".m2/settings.xml"));
        UserProxies proxies = new UserProxies(settings.proxies(), System.getenv());
        return new PinnedFiles(settings.central(), settings.repository(), proxies, pins);
    }

    @Override
    public String contents() {
        long bytes = pins.stream().mapToLong(Pin::bytes).sum();
        return Plural.plain(pins.size(), "file") + " from Maven Central, " + size(bytes);
    }

    private static String size(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }

    @Override
    public boolean isIn(Path folder) {
        return pins.stream()
                .filter(pin -> !pin.isArchive())
                .allMatch(pin -> Files.exists(pin.fileIn(folder)));
    }

    @Override
    public void into(Path folder) throws IOException {
        for (Pin pin : pins) {
            Path file = pin.fileIn(folder);
            Path byHand = folder.resolveSibling(file.getFileName());
            Path local = Files.isRegularFile(byHand) ? byHand : repository.resolve(pin.path());
            if (Files.isRegularFile(local) && Sha256.ofFile(local).equals(pin.sha256)) {
                Files.copy(local, file);
            } else {
                downloadOrExplain(pin, file, byHand);
            }
            if (pin.isArchive()) {
                unpack(file, folder);
                Files.delete(file);
            }
        }
    }

    private void downloadOrExplain(Pin pin, Path file, Path byHand) throws IOException {
        try {
            download(pin, file);
        } catch (IOException e) {
            String advice =
                    Files.exists(byHand)
                            ? "%s is not that file, whose SHA-256 is %s"
                                    .formatted(byHand, pin.sha256)
                            : "Without a download, get %s from Maven Central and save it as %s"
                                    .formatted(pin.path(), byHand);
            throw new IOException(e.getMessage() + ". " + advice, e);
        }
    }

    private void download(Pin pin, Path file) throws IOException {
        URI address = central.resolve(pin.path());
        int status = download(address, file);
        if (status != 200) {
            boolean closed = List.of(401, 403, 407).contains(status);
            String why = closed ? ": it asks for credentials, which only Maven has" : "";
            throw new IOException(address + " answers with HTTP " + status + why);
        }
        if (Files.size(file) != pin.bytes) {
            String size = " came with " + Files.size(file) + " bytes of " + pin.bytes;
            throw new IOException(address + size + ": try again");
        }
        if (!Sha256.ofFile(file).equals(pin.sha256)) {
            String found = address + " has the SHA-256 " + Sha256.ofFile(file);
            throw new IOException(found + ", and should have " + pin.sha256);
        }
    }

    private int download(URI address, Path file) throws IOException {
        HttpClient http =
                HttpClient.newBuilder()
                        .connectTimeout(CONNECT)
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .proxy(proxies)
                        .build();
        try {
            // The time-out of a request would end with the headers, and a server may stall later.
            return http.sendAsync(
                            HttpRequest.newBuilder(address).build(), BodyHandlers.ofFile(file))
                    .get(LONGEST.toNanos(), TimeUnit.NANOSECONDS)
                    .statusCode();
        } catch (ExecutionException e) {
            throw new IOException("%s: %s".formatted(address, e.getCause()), e);
        } catch (TimeoutException e) {
            throw new IOException(
                    "%s did not end its response within %s s"
                            .formatted(address, LONGEST.toSeconds()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(address + ": interrupted");
        } finally {
            http.shutdownNow();
        }
    }

    private static void unpack(Path jar, Path into) throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(jar))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                if (entry.getName().matches("[\\w.-]+\\.(txz|tgz|tar\\.\\w+)")) {
                    Path archive = into.resolve(entry.getName());
                    Files.copy(in, archive);
                    Commands.run(List.of("tar", "-xf", archive.toString()), into);
                    Files.delete(archive);
                }
            }
        }
    }
}
