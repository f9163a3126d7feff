package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.EACCES;
import static dev.ordeal.virtual.kernel.abi.Errno.EBUSY;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOENT;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.host.HostException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AdviceTest {
    private static final String APPARMOR = "/proc/sys/kernel/apparmor_restrict_unprivileged_userns";

    private static String advice(String call, Errno errno, Map<String, String> files) {
        return new Advice(path -> files.getOrDefault(path, ""), files::containsKey)
                .explain(new HostException("start", call, errno));
    }

    @ParameterizedTest
    @ValueSource(strings = {"personality", "clone", "mount", "pidfd_getfd", "ptrace"})
    void inDockerEachRefusalGetsAllOptions(String call) {
        assertThat(advice(call, EPERM, Map.of("/.dockerenv", "")))
                .contains(call + " returned EPERM")
                .endsWith(Advice.DOCKER_OPTIONS);
    }

    @Test
    void allSettingsAreNamedAtOnce() {
        assertThat(
                        advice(
                                "mount",
                                EACCES,
                                Map.of(
                                        APPARMOR,
                                        "1\n",
                                        "/proc/sys/kernel/yama/ptrace_scope",
                                        "2\n")))
                .endsWith(
                        ": sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 kernel.yama.ptrace_scope=1");
    }

    @Test
    void aContainerOnUbuntuNeedsBoth() {
        assertThat(advice("personality", EPERM, Map.of("/.dockerenv", "", APPARMOR, "1\n")))
                .contains(Advice.DOCKER_OPTIONS, "on its host call sudo sysctl");
    }

    @Test
    void aPodHearsOfItsSecurityContext() {
        assertThat(
                        advice(
                                "mount",
                                EPERM,
                                Map.of("/proc/self/environ", "KUBERNETES_SERVICE_HOST=x")))
                .contains("securityContext")
                .doesNotContain("--security-opt");
    }

    @Test
    void anotherListenerIsWsl() {
        assertThat(advice("seccomp", EBUSY, Map.of())).contains("networkingMode=NAT");
    }

    @Test
    void aMissingDirectoryNeedsNoRights() {
        assertThat(advice("chdir", ENOENT, Map.of("/.dockerenv", "")))
                .endsWith("(chdir returned ENOENT)");
    }

    @Test
    void theManualHasTheSameOptions() {
        assertThat(Path.of("../../docs/reference/simulation.md"))
                .content()
                .contains(Advice.DOCKER_OPTIONS);
    }

    @Test
    void anUntestedPageSizeIsRefused() {
        assertThat(Requirements.whyNotWithPagesOf(4096)).isEmpty();
        assertThat(Requirements.whyNotWithPagesOf(16384))
                .get()
                .asString()
                .contains("this kernel has 16 KiB");
    }
}
