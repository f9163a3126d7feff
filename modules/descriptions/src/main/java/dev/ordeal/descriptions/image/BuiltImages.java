package dev.ordeal.descriptions.image;

/// The names and the label of the images that Ordeal builds from a user's project. They never replace one of the user's tags, and the label
/// lets `ordeal cache` find them, also after a newer build has taken their tag.
public final class BuiltImages {
    public static final String REPOSITORY = "ordeal-build";
    public static final String LABEL = "dev.ordeal.built";

    private BuiltImages() {}

    /// The tag for a text that is the same in each build of one service.
    public static String tagOf(String build) {
        return REPOSITORY + ":" + ImageCache.digest(build).substring(0, 16);
    }
}
