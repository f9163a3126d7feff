package dev.ordeal.descriptions.image;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Where an image comes from.
///
/// @param name such as `redis:7`; empty for one that is only built
/// @param service whose image it is: Compose names the images that it builds after their services
public record ImageSource(String name, String service, @Nullable Build build) {
    /// The arguments of `docker build`.
    public record Build(Path context, Path dockerfile, List<String> options) {}

    /// Whether the image comes from the user's sources. Released compose files often keep `build`, although they come without them.
    boolean isBuilt() {
        return build != null && (name.isEmpty() || Files.exists(build.dockerfile()));
    }

    /// Whether the image would have this tag.
    ///
    /// @param services all of the compose file: if `admin-api` is among them, `shop-admin-api` is not the image of `api`
    boolean isTagged(String tag, Set<String> services) {
        if (name.isEmpty()) {
            return isNamedAfter(service, tag)
                    && services.stream()
                            .noneMatch(other ->
                                    other.length() > service.length() && isNamedAfter(other, tag));
        }
        return usual(name).equals(usual(tag));
    }

    private static boolean isNamedAfter(String service, String tag) {
        return tag.matches("(?i).+[-_]" + Pattern.quote(service) + ":latest");
    }

    /// Without the parts that tools add or leave out.
    private static String usual(String name) {
        return name.replaceFirst("^(docker\\.io/|localhost/)?(library/)?", "")
                .replaceFirst("(:latest)?(@.*)?$", "");
    }

    /// Equal for services that share their image.
    public String key() {
        return build == null ? name : build.toString();
    }
}
