package dev.ordeal.descriptions.image;

import dev.ordeal.nemesis.system.Container.Owner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The texts of an image's `/etc/passwd` and `/etc/group`.
public record Accounts(String passwd, String group) {
    private static final String NUMBER = "\\d{1,9}";

    public record User(Owner ids, List<Integer> groups, String home) {}

    /// Looks up `user` or `user:group`, each a name or a number. Nothing is root.
    public User user(String typed) throws IOException {
        String[] parts = typed.split(":", 2);
        String name = parts[0].isEmpty() ? "0" : parts[0];
        Optional<String[]> account =
                rows(passwd)
                        .filter(row ->
                                row.length > 5
                                        && row[3].matches(NUMBER)
                                        && (row[0].equals(name) || row[2].equals(name)))
                        .findFirst();
        int uid = id("user", name, account);
        String home = account.map(row -> row[5]).orElse("/");
        if (parts.length == 2 && !parts[1].isEmpty()) {
            int gid =
                    id(
                            "group",
                            parts[1],
                            rows(group).filter(row -> row[0].equals(parts[1])).findFirst());
            return new User(new Owner(uid, gid), List.of(gid), home);
        }
        int gid = account.map(row -> Integer.parseInt(row[3])).orElse(0);
        String member = account.map(row -> row[0]).orElse(name);
        Stream<Integer> others =
                rows(group)
                        .filter(row -> List.of(row[3].split(",")).contains(member))
                        .map(row -> Integer.valueOf(row[2]));
        return new User(
                new Owner(uid, gid),
                Stream.concat(Stream.of(gid), others).distinct().sorted().toList(),
                home);
    }

    private static int id(String kind, String name, Optional<String[]> row) throws IOException {
        String id = row.map(found -> found[2]).orElse(name.equals("root") ? "0" : name);
        if (!id.matches(NUMBER)) {
            throw new IOException(
                    "it has no %s \"%s\": name another one, or a number".formatted(kind, name));
        }
        return Integer.parseInt(id);
    }

    private static Stream<String[]> rows(String file) {
        return file.lines()
                .map(line -> line.split(":", -1))
                .filter(row -> row.length > 3 && row[2].matches(NUMBER));
    }
}
