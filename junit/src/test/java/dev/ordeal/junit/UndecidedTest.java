package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A test whose reads all throw cannot be decided.
final class UndecidedTest {
    @TempDir private Path folder;

    static final class Users {
        private static void writeAndFailToRead(Ordeal ordeal) {
            RecordedClient client = ordeal.client();
            client.write("x", "1", () -> {});
            client.read(
                    "x",
                    () -> {
                        throw new IllegalStateException("broken");
                    });
        }

        @OrdealTest(seeds = 1, model = "register")
        void byDefault(Ordeal ordeal) {
            writeAndFailToRead(ordeal);
        }

        @OrdealTest(seeds = 1, model = "register", undecided = OrdealTest.Undecided.ABORTS)
        void onRequest(Ordeal ordeal) {
            writeAndFailToRead(ordeal);
        }
    }

    @Test
    void itFailsByDefault() {
        assertThat(UserTests.run(Users.class, "byDefault", folder, Map.of()))
                .contains("AssertionFailedError: seed 1: UNDECIDED");
    }

    @Test
    void itIsAbortedOnRequest() {
        assertThat(UserTests.run(Users.class, "onRequest", folder, Map.of()))
                .contains("TestAbortedException: seed 1: UNDECIDED");
    }
}
