package dev.ordeal.nemesis.cluster;

/// The libraries that only some clusters need. A project whose tests have no such cluster does not have them on its class path.
public enum OptionalLibraries {
    DOCKER(
            "com.github.dockerjava.core.DockerClientImpl",
            "containers need Docker's libraries on the class path: com.github.docker-java:docker-java-core and com.github.docker-java:docker-java-transport-zerodep"),
    TESTCONTAINERS(
            "org.testcontainers.containers.GenericContainer",
            "the cluster testcontainers needs org.testcontainers:testcontainers on the class path"),
    VIRTUAL_TIME(
            "dev.ordeal.virtual.agent.Simulation",
            "nodes in one JVM need dev.ordeal:ordeal-virtual on the class path"),
    TAR(
            "org.apache.commons.compress.archivers.tar.TarFile",
            "images and SSH hosts need org.apache.commons:commons-compress on the class path"),
    CERTIFICATES(
            "org.bouncycastle.asn1.ASN1Encoding",
            "outside services need org.bouncycastle:bcprov-jdk18on on the class path"),
    JNA(
            "com.sun.jna.Native",
            "slow links between network namespaces need net.java.dev.jna:jna on the class path"),
    SLF4J("org.slf4j.LoggerFactory", "the log needs org.slf4j:slf4j-api on the class path");

    /// A class of the libraries.
    private final String type;

    private final String needed;

    OptionalLibraries(String type, String needed) {
        this.type = type;
        this.needed = needed;
    }

    public boolean found() {
        try {
            Class.forName(type, false, OptionalLibraries.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /// Throws a [ClusterException] that names the libraries, if they are missing.
    public void require() {
        if (!found()) {
            throw new ClusterException(needed);
        }
    }
}
