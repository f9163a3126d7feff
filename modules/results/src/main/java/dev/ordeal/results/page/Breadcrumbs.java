package dev.ordeal.results.page;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The links from the page of a run or a search back to the index, and to the night, campaign and search that it belongs to.
///
/// A page is written before its night ends, so the links are added to it later. `parents.json` beside it keeps them for the next time
/// that the page is written.
public record Breadcrumbs(
        @Nullable String night, @Nullable String campaign, @Nullable String search) {
    public static final Breadcrumbs INDEX_ONLY = new Breadcrumbs(null, null, null);

    private static final String FILE = "parents.json";

    /// The brand of a page, and its breadcrumbs if it has any.
    private static final Pattern PLACE =
            Pattern.compile("(<p class=\"brand\">.*?</p>\n)(?:<nav class=\"crumbs\".*?</nav>)?");

    public static Breadcrumbs of(Path page) {
        try {
            return StoredJson.find(page.resolveSibling(FILE), Breadcrumbs.class).orElse(INDEX_ONLY);
        } catch (RecordException damaged) {
            return INDEX_ONLY;
        }
    }

    /// Links a page to its night, if the page exists.
    ///
    /// @param campaign null if it is unknown
    public static void linkToNight(Path page, String night, @Nullable String campaign)
            throws IOException {
        new Breadcrumbs(night, campaign, of(page).search).writeInto(page);
    }

    /// Links a page to its search, if the page exists.
    public static void linkToSearch(Path page, String search) throws IOException {
        Breadcrumbs before = of(page);
        new Breadcrumbs(before.night, before.campaign, search).writeInto(page);
    }

    /// Removes the links of a page to a night or a search whose folder has been deleted.
    public static void unlinkDeleted(Path page, Path results) throws IOException {
        Breadcrumbs links = of(page);
        boolean hasNight = exists(results.resolve("nights"), links.night);
        new Breadcrumbs(
                        hasNight ? links.night : null,
                        hasNight ? links.campaign : null,
                        exists(results.resolve("searches"), links.search) ? links.search : null)
                .writeInto(page);
    }

    private static boolean exists(Path parent, @Nullable String name) {
        return name != null && Files.isDirectory(parent.resolve(name));
    }

    private void writeInto(Path page) throws IOException {
        if (equals(of(page)) || !Files.isRegularFile(page, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        // The index sorts searches by this time.
        FileTime written = Files.getLastModifiedTime(page);
        String content = new String(Files.readAllBytes(page), StandardCharsets.UTF_8);
        Folders.replaceFile(
                page, PLACE.matcher(content).replaceFirst("$1" + Matcher.quoteReplacement(html())));
        Files.setLastModifiedTime(page, written);
        StoredJson.write(page.resolveSibling(FILE), this);
    }

    /// For a page two directories below the index.
    public String html() {
        List<String> links =
                new ArrayList<>(List.of(HtmlPage.link("../../index.html", "All results")));
        if (night != null) {
            String page = "../../nights/" + HtmlPage.urlEncode(night) + "/index.html";
            links.add(HtmlPage.link(page, "night " + night));
            if (campaign != null) {
                links.add(
                        HtmlPage.link(
                                page + "#campaign-" + HtmlPage.urlEncode(campaign),
                                "campaign " + campaign));
            }
        }
        if (search != null) {
            links.add(
                    HtmlPage.link(
                            "../../searches/" + HtmlPage.urlEncode(search) + "/index.html",
                            "search"));
        }
        return "<nav class=\"crumbs\" aria-label=\"Breadcrumbs\">"
                + String.join(" › ", links).replaceAll("\\R", " ")
                + "</nav>";
    }
}
