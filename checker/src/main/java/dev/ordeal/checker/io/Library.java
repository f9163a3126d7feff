package dev.ordeal.checker.io;

import java.net.URL;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The libraries that ours bring into a user's project, each with the oldest version that we work with. The project's build chooses the
/// version, and an older one would fail with a `NoSuchMethodError` that names neither the library nor the remedy.
public enum Library {
    JACKSON_DATABIND(
            "com.fasterxml.jackson.core:jackson-databind",
            "2.19.0",
            "com.fasterxml.jackson.databind.ObjectMapper"),
    JACKSON_CORE(
            "com.fasterxml.jackson.core:jackson-core",
            "2.19.0",
            "com.fasterxml.jackson.core.JsonFactory"),
    JACKSON_ANNOTATIONS(
            "com.fasterxml.jackson.core:jackson-annotations",
            "2.19.0",
            "com.fasterxml.jackson.annotation.JsonProperty"),
    COMMONS_IO("commons-io:commons-io", "2.7", "org.apache.commons.io.IOUtils"),
    COMMONS_CSV("org.apache.commons:commons-csv", "1.13.0", "org.apache.commons.csv.CSVFormat"),
    AIRCOMPRESSOR("io.airlift:aircompressor-v3", "3.18", "io.airlift.compress.v3.Compressor"),
    HTTP_CORE(
            "org.apache.httpcomponents.core5:httpcore5",
            "5.3.1",
            "org.apache.hc.core5.http.Header"),
    SNAKEYAML_ENGINE(
            "org.snakeyaml:snakeyaml-engine", "2.9", "org.snakeyaml.engine.v2.api.LoadSettings"),
    IP_ADDRESS("com.github.seancfoley:ipaddress", "5.5.1", "inet.ipaddr.IPAddress"),
    JGRAPHT_CORE("org.jgrapht:jgrapht-core", "1.5.1", "org.jgrapht.Graph"),
    JGRAPHT_IO("org.jgrapht:jgrapht-io", "1.5.1", "org.jgrapht.nio.GraphExporter"),
    HDR_HISTOGRAM("org.hdrhistogram:HdrHistogram", "2.1.12", "org.HdrHistogram.Histogram"),
    ASM("org.ow2.asm:asm", "9.8", "org.objectweb.asm.ClassReader");

    /// The command line has its own libraries, and would only start later if it looked for them. A simulation has those of its parent.
    private static final boolean IS_CHECKED =
            System.getProperty("ordeal.program") == null && !Boolean.getBoolean("ordeal.simulated");

    /// `GROUP:ARTIFACT`.
    final String coordinates;

    final String oldest;

    /// A class that all versions of the library have.
    private final String className;

    /// The project has a version of a library that is too old. It is an error, so that it leaves a static initializer unwrapped.
    public static final class TooOld extends LinkageError {
        private static final long serialVersionUID = 1;

        private TooOld(String message) {
            super(message);
        }
    }

    Library(String coordinates, String oldest, String className) {
        this.coordinates = coordinates;
        this.oldest = oldest;
        this.className = className;
    }

    /// Checks the three parts of Jackson. None may be of an older line than databind, which uses what is new in the others.
    public static void requireJackson() {
        JACKSON_DATABIND.require();
        JACKSON_DATABIND
                .findVersion()
                .ifPresent(version -> {
                    String line = version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
                    JACKSON_CORE.require(line, "jackson-databind " + version);
                    JACKSON_ANNOTATIONS.require(line, "jackson-databind " + version);
                });
    }

    /// Checks Commons IO for the parser of Commons CSV, which needs a newer version than we do.
    public static void requireCsvParser() {
        COMMONS_IO.require("2.17.0", "Commons CSV");
    }

    /// Throws [TooOld] if the class path has an older version than we work with.
    public void require() {
        require(oldest, "Ordeal");
    }

    private void require(String needed, String dependent) {
        Optional<String> older = findVersion().filter(version -> isOlder(version, needed));
        if (older.isPresent()) {
            throw new TooOld(
                    "%s needs %s %s or newer, but this project has %s: raise that version in its build, for example in <dependencyManagement>"
                            .formatted(dependent, coordinates, needed, older.get()));
        }
    }

    /// Reads the version from the name of the jar, as Maven and Gradle store it. Empty if the library is missing or in another jar.
    private Optional<String> findVersion() {
        if (!IS_CHECKED) {
            return Optional.empty();
        }
        URL file = Library.class.getResource("/" + className.replace('.', '/') + ".class");
        String artifact = coordinates.substring(coordinates.indexOf(':') + 1);
        Matcher name =
                Pattern.compile("/" + artifact + "-(\\d{1,9}(?:\\.\\d{1,9})*)[^/]*\\.jar!")
                        .matcher(String.valueOf(file));
        return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    }

    static boolean isOlder(String version, String other) {
        return Arrays.compare(parseNumbers(version), parseNumbers(other)) < 0;
    }

    /// Always three numbers, so that 2.20 is the same as 2.20.0.
    private static int[] parseNumbers(String version) {
        return Arrays.copyOf(
                Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray(), 3);
    }
}
