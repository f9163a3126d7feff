package dev.ordeal.descriptions.image;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.descriptions.image.SavedImages.Saved;
import dev.ordeal.descriptions.image.UnpackedImage.MountPoint;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Gets images and unpacks them: from the files of `docker save`, otherwise from an engine, otherwise, unless they are built, as they were the last time.
/// A run in virtual time cannot ask an engine, so they are [prepared][#prepare] before it, and only [looked up][#prepared] in it.
public final class Images {
    /// A process asks once, so that all runs of a search have the same images. Only [#prepare] uses it.
    private static final Set<String> PREPARED = new HashSet<>();

    private final ImageCache cache;
    private final List<Path> archives;
    private final Set<String> services;

    /// The ids of what an engine has given, by [ImageSource#key].
    private final Map<String, String> fetched = new HashMap<>();

    /// @param services the names in the compose file, also of services that do not run
    public Images(Path cache, List<Path> archives, Set<String> services) {
        this.cache = new ImageCache(cache);
        this.archives = List.copyOf(archives);
        this.services = Set.copyOf(services);
    }

    public static Path userCache() {
        return Fetched.userCache().resolveSibling("images");
    }

    public void prepare(ImageSource source, List<MountPoint> mountPoints, Consumer<String> notes)
            throws IOException {
        synchronized (PREPARED) {
            String request = cache + name(source, mountPoints);
            if (!PREPARED.contains(request)) {
                cache.update(() -> unpack(source, mountPoints, notes));
                PREPARED.add(request);
            }
        }
    }

    private void unpack(ImageSource source, List<MountPoint> mountPoints, Consumer<String> notes)
            throws IOException {
        OptionalLibraries.TAR.require();
        Optional<String> saved = saved(source, notes);
        String id = saved.isPresent() ? saved.get() : fetch(source, notes);
        String key = ImageCache.digest(UnpackedImage.FORMAT + id + mountPoints);
        cache.fill(
                cache.root(key),
                directory -> UnpackedImage.write(directory, cache, id, mountPoints));
        cache.remember(name(source, mountPoints), key);
    }

    public UnpackedImage prepared(ImageSource source, List<MountPoint> mountPoints)
            throws IOException {
        String key =
                cache.recall(name(source, mountPoints))
                        .orElseThrow(() ->
                                new IOException(
                                        "it is not in "
                                                + cache.directory()
                                                + ": run the command again"));
        return UnpackedImage.read(cache.root(key).toRealPath());
    }

    private String name(ImageSource source, List<MountPoint> mountPoints) {
        return List.of(UnpackedImage.FORMAT, source, archives, mountPoints).toString();
    }

    private Optional<String> saved(ImageSource source, Consumer<String> notes) throws IOException {
        // Of shop-api and shop-admin-api, the shorter one is the image of api.
        SortedMap<Integer, Map<String, String>> tagsById = new TreeMap<>();
        for (Path archive : archives) {
            for (Saved image : contents(archive, notes)) {
                image.tags().stream()
                        .filter(tag -> source.isTagged(tag, services))
                        .forEach(tag ->
                                tagsById.computeIfAbsent(tag.length(), length -> new TreeMap<>())
                                        .put(image.id(), tag));
            }
        }
        Map<String, String> best = tagsById.isEmpty() ? Map.of() : tagsById.firstEntry().getValue();
        if (best.size() > 1) {
            throw new IOException(
                    "it may be " + String.join(" or ", best.values()) + ": save only one of them");
        }
        best.values().forEach(tag -> noteUnverified(source, tag, notes));
        return best.keySet().stream().findFirst();
    }

    /// A saved image is chosen by its tag alone, so it may not be what the compose file asks for.
    private static void noteUnverified(ImageSource source, String tag, Consumer<String> notes) {
        if (source.build() != null) {
            notes.accept(
                    "%s is not built, because compose.images has %s: later changes in %s are not tested"
                            .formatted(source.service(), tag, source.build().context()));
        }
        if (source.name().contains("@")) {
            notes.accept(
                    "%s runs %s from compose.images, chosen by its tag: the digest of %s was not compared"
                            .formatted(source.service(), tag, source.name()));
        }
    }

    private List<Saved> contents(Path archive, Consumer<String> notes) throws IOException {
        String version =
                new TreeMap<>(Files.readAttributes(archive, "unix:dev,ino,size,ctime")).toString();
        Optional<String> known = cache.recall(version);
        if (known.isPresent()) {
            return List.of(JSON.readValue(known.get(), Saved[].class));
        }
        notes.accept("unpacking " + archive.getFileName() + ", once");
        List<Saved> images = SavedImages.read(archive, cache);
        cache.remember(version, JSON.writeValueAsString(images));
        return images;
    }

    private String fetch(ImageSource source, Consumer<String> notes) throws IOException {
        String id = fetched.get(source.key());
        if (id == null) {
            Optional<Engine> engine = Engine.find(cache);
            id = engine.isPresent() ? engine.get().fetch(source, notes) : earlier(source);
            cache.remember(source.key(), id);
            fetched.put(source.key(), id);
        }
        return id;
    }

    /// Returns the image that an engine gave the last time. One that is built is never taken, because only an engine can tell whether
    /// it is current.
    private String earlier(ImageSource source) throws IOException {
        String name = source.name().isEmpty() ? "PROJECT-" + source.service() : source.name();
        Optional<String> id = source.isBuilt() ? Optional.empty() : cache.recall(source.key());
        return id.orElseThrow(() ->
                new IOException(
                        archives.isEmpty()
                                ? "no Docker engine answers. Start one, or elsewhere run  docker save -o images.tar %s  and add  images: [images.tar]  under compose"
                                        .formatted(name)
                                : "no file of compose.images has %s, and no Docker engine answers: save it, too"
                                        .formatted(name)));
    }
}
