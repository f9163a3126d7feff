package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Errno.EACCES;
import static dev.ordeal.virtual.kernel.abi.Errno.EBUSY;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSPC;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;

import dev.ordeal.virtual.kernel.host.HostException;
import dev.ordeal.virtual.kernel.host.Linux;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// What a user can do when the machine refuses something that virtual time needs. It names every obstacle that it can see, and not only
/// the one that came first.
///
/// @param files the text of a file of the machine; empty if there is none
/// @param exists whether there is one
record Advice(UnaryOperator<String> files, Predicate<String> exists) {
    /// They give no capability: the launcher makes a user namespace.
    static final String DOCKER_OPTIONS =
            "--security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined";

    private static final String DOCKER = "start the container with " + DOCKER_OPTIONS;
    private static final String KUBERNETES =
            "give the container a securityContext with runAsUser 0, the capabilities SYS_ADMIN, NET_ADMIN and SYS_PTRACE, and seccompProfile and appArmorProfile of the type Unconfined";
    private static final String UBUNTU =
            "on Ubuntu, call sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0";
    private static final String WSL =
            "another seccomp listener is in the way; in WSL 2, write networkingMode=NAT into .wslconfig and call wsl --shutdown";

    /// A setting of the kernel, the values that are in the way, and the one that helps.
    private record Sysctl(String name, String obstacle, String cure) {}

    private static final List<Sysctl> SYSCTLS =
            List.of(
                    new Sysctl("kernel.apparmor_restrict_unprivileged_userns", "1", "0"),
                    new Sysctl("kernel.unprivileged_userns_clone", "0", "1"),
                    new Sysctl("user.max_user_namespaces", "0", "10000"),
                    new Sysctl("kernel.yama.ptrace_scope", "2|3", "1"),
                    new Sysctl("vm.memfd_noexec", "1|2", "0"));

    static Advice here() {
        return new Advice(Linux::text, Linux::exists);
    }

    /// One sentence, with the cure after its first colon.
    String explain(HostException failure) {
        String problem =
                "the simulation cannot %s here (%s returned %s)"
                        .formatted(failure.purpose, failure.call, failure.errno);
        if (failure.call.equals("seccomp") && failure.errno == EBUSY) {
            return problem + ": " + WSL;
        }
        boolean isForbidden = List.of(EPERM, EACCES, ENOSYS, ENOSPC).contains(failure.errno);
        boolean isAboutDirectory =
                failure.call.equals("chdir")
                        || (failure.call.equals("open_tree") && failure.errno == EACCES);
        return isForbidden && !isAboutDirectory ? problem + ": " + cure(failure) : problem;
    }

    private String cure(HostException failure) {
        if (files.apply("/proc/self/environ").contains("KUBERNETES_SERVICE_HOST=")) {
            return KUBERNETES;
        }
        List<String> settings =
                SYSCTLS.stream()
                        .filter(this::isInTheWay)
                        .map(each -> each.name + "=" + each.cure)
                        .toList();
        String sysctl = "sudo sysctl -w " + String.join(" ", settings);
        boolean isContainer = exists.test("/.dockerenv") || exists.test("/run/.containerenv");
        if (!settings.isEmpty()) {
            return isContainer ? DOCKER + ", and on its host call " + sysctl : sysctl;
        }
        String containers =
                isContainer ? DOCKER : "in Docker, " + DOCKER + "; in Kubernetes, " + KUBERNETES;
        // AppArmor answers with EACCES, and its setting may be unreadable.
        return failure.errno == EACCES ? UBUNTU + "; " + containers : containers;
    }

    private boolean isInTheWay(Sysctl sysctl) {
        return files.apply("/proc/sys/" + sysctl.name.replace('.', '/'))
                .strip()
                .matches(sysctl.obstacle);
    }
}
