package dev.ordeal.systems.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import org.junit.jupiter.api.Test;

/// Adapters in other jars may have methods where ours have data.
final class JavaSystemTest {
    private static final class Theirs extends JavaSystem {
        Theirs(String version, String mode) {
            super(version, mode);
        }

        @Override
        protected TestedSystem as(String otherVersion, String otherMode) {
            return new Theirs(otherVersion, otherMode);
        }

        @Override
        public String name() {
            return "theirs " + version + " " + mode;
        }

        @Override
        public Launch launch(Placement node) {
            return Launch.of(name());
        }
    }

    @Test
    void aClassMayHaveMethodsInsteadOfData() {
        TestedSystem theirs = new Theirs("2", "usual");
        assertThat(theirs.inVersion("1").inMode("weak").name()).isEqualTo("theirs 1 weak");
        assertThat(theirs.inVersion("1").name()).isEqualTo("theirs 1 usual");
    }
}
