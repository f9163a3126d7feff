package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every link of a page leads to a file that is there, and to a heading in it; and so does every page that code names.
final class LinksTest {
    private static final Path HOME =
            Path.of(System.getProperty("ordeal.home")).toAbsolutePath().normalize();
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```$|`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern TABLE = Pattern.compile("(?m)(?:^\\|.*\\n)++");
    private static final Pattern CELL_BORDER = Pattern.compile("(?<!\\\\)\\|");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern NAMED_PAGE = Pattern.compile("(?<![\\w/.-])docs/[\\w/-]+\\.md");

    @Test
    void linksLeadSomewhere() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            for (String link : links(page)) {
                if (!leadsSomewhere(page, link)) {
                    dead.add(HOME.relativize(page) + " -> " + link);
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    /// Markdown silently drops the cells that the heading of a table does not have.
    @Test
    void eachRowOfATableHasTheCellsOfItsHeading() throws IOException {
        for (Path page : pages()) {
            for (MatchResult table : TABLE.matcher(Files.readString(page)).results().toList()) {
                assertThat(
                                table.group()
                                        .lines()
                                        .map(row -> CELL_BORDER.matcher(row).results().count())
                                        .distinct())
                        .as("%s:%n%s", page, table.group())
                        .hasSize(1);
            }
        }
    }

    /// MkDocs checks this too, but most builds run without it.
    @Test
    void theNavigationOfTheSiteHasEveryPage() throws IOException {
        String configuration = Files.readString(HOME.resolve("dist/manual/mkdocs.yml"));

        assertThat(NAMED_PAGE.matcher(configuration).results().map(MatchResult::group))
                .containsExactlyInAnyOrderElementsOf(
                        files(HOME.resolve("docs"), ".md").stream()
                                .map(page -> HOME.relativize(page).toString())
                                .toList());
    }

    @Test
    void pagesThatCodeNamesAreThere() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path file : sources()) {
            for (MatchResult page : NAMED_PAGE.matcher(Files.readString(file)).results().toList()) {
                if (!Files.exists(HOME.resolve(page.group()))) {
                    missing.add(HOME.relativize(file) + " names " + page.group());
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private static List<Path> pages() throws IOException {
        List<Path> pages =
                new ArrayList<>(
                        Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md")
                                .map(HOME::resolve)
                                .toList());
        for (String folder : List.of("docs", "examples")) {
            pages.addAll(files(HOME.resolve(folder), ".md"));
        }
        return pages;
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path main : Modules.findInEach("src/main")) {
            sources.addAll(files(main, ".java"));
            sources.addAll(files(main, ".yaml"));
        }
        return sources;
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    private static List<String> links(Path page) throws IOException {
        String prose = CODE.matcher(Files.readString(page)).replaceAll("");
        return LINK.matcher(prose)
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.contains("://"))
                .toList();
    }

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        int hash = link.indexOf('#');
        String file = hash < 0 ? link : link.substring(0, hash);
        Path target = file.isEmpty() ? page : page.resolveSibling(file);
        return Files.exists(target)
                && (hash < 0 || anchors(target).contains(link.substring(hash + 1)));
    }

    /// As GitHub and GitLab name them.
    private static Set<String> anchors(Path page) throws IOException {
        return HEADING.matcher(Files.readString(page))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .collect(Collectors.toSet());
    }
}
