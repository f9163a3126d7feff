package dev.ordeal.nemesis.docker;

import com.github.dockerjava.transport.DockerHttpClient;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Puts the engine's own API version into the path of each request. docker-java names none by default, which Docker has deprecated,
/// and no fixed version suits both old and new engines.
final class VersionedHttpClient implements DockerHttpClient {
    private static final Pattern VERSIONED_PATH = Pattern.compile("/v\\d");

    private final DockerHttpClient http;

    /// Such as `/v1.41`; null until the engine has told its version.
    private volatile @Nullable String prefix;

    VersionedHttpClient(DockerHttpClient http) {
        this.http = http;
    }

    @Override
    public Response execute(Request request) {
        if (VERSIONED_PATH.matcher(request.path()).lookingAt()) {
            return http.execute(request); // The user has configured a version.
        }
        return http.execute(
                Request.builder().from(request).path(findPrefix() + request.path()).build());
    }

    /// Returns an empty prefix if the engine does not tell its version, as behind some proxies.
    private String findPrefix() {
        String known = prefix;
        if (known != null) {
            return known;
        }
        Request ping = Request.builder().method(Request.Method.GET).path("/_ping").build();
        try (Response response = http.execute(ping)) {
            String version = response.getHeader("API-Version");
            known = version != null && version.matches("\\d+\\.\\d+") ? "/v" + version : "";
        }
        prefix = known;
        return known;
    }

    @Override
    public void close() throws IOException {
        http.close();
    }
}
