package dev.ordeal.workloads.execute;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WorkFolderTest {
    /// Prints the folder that another process gets.
    static final class Other {
        private Other() {}

        public static void main(String[] arguments) {
            try (WorkFolder folder = WorkFolder.open()) {
                System.out.print(folder.path());
            }
        }
    }

    @Test
    void theNamesDifferAndTheHashCodesOfPathsDoNot() {
        List<String> names = IntStream.range(0, 20).mapToObj(WorkFolder::name).toList();
        assertThat(names).doesNotHaveDuplicates();
        assertThat(names)
                .extracting(name -> Path.of("/tmp", name, "n1", "data").hashCode())
                .containsOnly(Path.of("/tmp", names.getFirst(), "n1", "data").hashCode());
    }

    @Test
    void noProcessGetsAFolderThatAnotherOneUses() throws Exception {
        try (WorkFolder first = WorkFolder.open();
                WorkFolder second = WorkFolder.open()) {
            Process other =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    Other.class.getName())
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            String third =
                    new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(other.waitFor()).isZero();
            assertThat(third).contains("ordeal-");
            assertThat(Path.of(third)).isNotIn(first.path(), second.path());
            assertThat(second.path()).isNotEqualTo(first.path());
        }
    }
}
