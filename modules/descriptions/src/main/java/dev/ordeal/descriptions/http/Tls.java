package dev.ordeal.descriptions.http;

import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/// How a client of HTTPS verifies its server.
///
/// @param trusted the certificates of authorities, or of the servers themselves; empty: those that the JDK trusts
/// @param name the host name that the server's certificate must have; empty: the host of its address
public record Tls(List<Certificate> trusted, String name) {
    public static final Tls DEFAULT = new Tls(List.of(), "");

    public Tls {
        trusted = List.copyOf(trusted);
    }

    /// Returns the same with this name, unless it has one already.
    public Tls withDefaultName(String other) {
        return name.isEmpty() ? new Tls(trusted, other) : this;
    }

    /// Performs the handshake within the channel's deadline. The returned socket needs no closing besides that of the channel.
    Socket shakeHands(TimedChannel channel, Address server) throws IOException {
        String host = name.isEmpty() ? server.host() : name;
        SSLSocket socket =
                (SSLSocket)
                        newContext()
                                .getSocketFactory()
                                .createSocket(asSocket(channel), host, server.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        try {
            socket.startHandshake();
        } catch (SSLException e) {
            throw new SSLException(explain(e, host), e);
        }
        return socket;
    }

    /// Each connection gets a context of its own, so that no session is resumed. Resumption depends on the real date and on the garbage
    /// collector, and a simulation would not repeat.
    private SSLContext newContext() throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (Certificate certificate : trusted) {
                store.setCertificateEntry(Integer.toString(store.size()), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted.isEmpty() ? null : store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw new SSLException(e);
        }
    }

    private static String explain(SSLException failure, String host) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return failure.getCause() instanceof CertificateException
                ? "the certificate is not accepted for %s (%s): see http.tls.ca and http.tls.name"
                        .formatted(host, root.getMessage())
                : "the TLS handshake failed: " + root.getMessage();
    }

    /// The JDK layers TLS only over a `Socket`.
    private static Socket asSocket(TimedChannel channel) {
        return new Socket() {
            @Override
            public boolean isConnected() {
                return true;
            }

            @Override
            public InputStream getInputStream() {
                return channel.in;
            }

            @Override
            public OutputStream getOutputStream() {
                return channel.out;
            }

            // TLS calls these two when the server has closed the connection. The owner of the
            // channel closes that.
            @Override
            public void shutdownInput() {}

            @Override
            public void shutdownOutput() {}
        };
    }
}
