package dev.ordeal.workloads.search.application;

import dev.ordeal.workloads.search.application.EventPoint.Role;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// Tells the files that hold a service's data from its temporary ones.
///
/// @param sites all of a run
record LastingFiles(Set<Site> sites) {
    static LastingFiles of(Collection<Site> sites) {
        return new LastingFiles(Set.copyOf(sites));
    }

    /// A file is temporary if it has a random name or is deleted, and is never synced.
    Role roleOf(Site onDisk) {
        String[] words = onDisk.event().split(" ", 2);
        if (words[0].equals("fsync") || words[0].equals("rename")) {
            return Role.SYNC;
        }
        String file = words[words.length - 1];
        boolean isKept = has(onDisk, "fsync " + file) || has(onDisk, "rename " + file);
        return isKept || !(file.contains("?") || has(onDisk, "unlink " + file))
                ? Role.FILE
                : Role.INCIDENTAL;
    }

    List<Site> temporaryLast(Collection<Site> inOrder) {
        return inOrder.stream()
                .sorted(
                        Comparator.comparing(site ->
                                site.kind() == Site.Kind.DISK && roleOf(site) == Role.INCIDENTAL))
                .toList();
    }

    private boolean has(Site ofService, String event) {
        return sites.contains(new Site(ofService.service(), event));
    }
}
