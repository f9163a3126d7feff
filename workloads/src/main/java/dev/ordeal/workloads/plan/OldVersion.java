package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.Serializable;
import java.util.List;

/// The version from which a run upgrades, as its plan pins it.
///
/// @param name a version, the whole id of a commit, or a path that is relative to the directory of the new description
/// @param refusedPaths the sequences of requests whose last one the old version refuses. A control without that version stops there too
public record OldVersion(
        Kind kind,
        String name,
        Runs runs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<List<String>> refusedPaths)
        implements Serializable {
    public enum Kind {
        /// One of the versions that a built-in system lists.
        RELEASE,
        DESCRIPTION,
        REVISION
    }

    /// Which versions the nodes run. With only one, they are stopped and replaced in the same way, as a control.
    public enum Runs {
        BOTH,
        ONLY_OLD,
        ONLY_NEW
    }

    public OldVersion {
        refusedPaths = List.copyOf(refusedPaths);
        if (kind == Kind.REVISION && !name.matches("[0-9a-f]{40,64}")) {
            throw new IllegalArgumentException(
                    "a plan needs the whole id of a commit, not \"" + name + "\"");
        }
    }

    public OldVersion(Kind kind, String name) {
        this(kind, name, Runs.BOTH, List.of());
    }

    public OldVersion running(Runs other) {
        return new OldVersion(kind, name, other, refusedPaths);
    }

    public OldVersion refusing(List<List<String>> paths) {
        return new OldVersion(kind, name, runs, paths);
    }

    /// Its name in messages and reports.
    public String label() {
        return kind == Kind.REVISION ? name.substring(0, 8) : name;
    }
}
