package dev.ordeal.descriptions.yaml;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The keys `cluster`, `date` and `secrets`.
record RunKeys(Optional<String> cluster, Optional<LocalDate> date, Map<String, Boolean> secrets) {
    private static final List<String> CLUSTERS =
            List.of("virtual", "attach", "process", "netns", "docker", "ssh", "one-jvm");

    /// The certificates of stubs are valid in these years, also under clock faults.
    private static final int FIRST_YEAR = 2001;

    private static final int LAST_YEAR = 2048;

    static RunKeys read(Section file) {
        return new RunKeys(
                file.optionalText("cluster").map(typed -> cluster(file, typed)),
                file.optionalText("date").flatMap(typed -> date(file, typed)),
                file.map("secrets", (names, name) -> names.flag(name).orElseThrow()));
    }

    private static String cluster(Section file, String typed) {
        String word =
                typed.equalsIgnoreCase("simulation") ? "virtual" : typed.toLowerCase(Locale.ROOT);
        if (!CLUSTERS.contains(word)) {
            file.problem(
                    "cluster",
                    "cluster must be one of %s, not \"%s\""
                            .formatted(String.join(", ", CLUSTERS), typed));
        }
        return word;
    }

    private static Optional<LocalDate> date(Section file, String typed) {
        try {
            LocalDate date =
                    LocalDate.parse(
                            typed.strip(),
                            DateTimeFormatter.ofPattern("uuuu-M-d", Locale.ROOT)
                                    .withResolverStyle(ResolverStyle.STRICT));
            if (date.getYear() >= FIRST_YEAR && date.getYear() <= LAST_YEAR) {
                return Optional.of(date);
            }
        } catch (DateTimeParseException e) {
            // The message below covers it.
        }
        file.problem(
                "date",
                "date must be a day in the years %s to %s, such as 2027-03-31, not \"%s\""
                        .formatted(FIRST_YEAR, LAST_YEAR, typed));
        return Optional.empty();
    }
}
