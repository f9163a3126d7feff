package dev.ordeal.virtual.kernel.process;

import java.util.List;

/// The pretended users and groups of a process in an [image][RootFs]; see credentials(7).
///
/// @param groups the supplementary ones
/// @param keepsCapabilities whether it has asked for `PR_SET_KEEPCAPS` as root
public record Credentials(Ids user, Ids group, List<Integer> groups, boolean keepsCapabilities) {
    /// In place of an id: leave it as it is.
    public static final int UNCHANGED = -1;

    public record Ids(int real, int effective, int saved) {
        static Ids all(int id) {
            return new Ids(id, id, id);
        }

        /// As `setresuid` sets them.
        Ids with(int newReal, int newEffective, int newSaved) {
            return new Ids(
                    newReal == UNCHANGED ? real : newReal,
                    newEffective == UNCHANGED ? effective : newEffective,
                    newSaved == UNCHANGED ? saved : newSaved);
        }

        /// As `setreuid` sets them.
        Ids with(int newReal, int newEffective) {
            Ids ids = with(newReal, newEffective, UNCHANGED);
            return newReal != UNCHANGED || (newEffective != UNCHANGED && newEffective != real)
                    ? ids.savingEffective()
                    : ids;
        }

        Ids savingEffective() {
            return new Ids(real, effective, effective);
        }

        boolean contain(Ids others) {
            return List.of(real, effective, saved)
                    .containsAll(List.of(others.real, others.effective, others.saved));
        }
    }

    public static Credentials of(int uid, int gid, List<Integer> groups) {
        return new Credentials(Ids.all(uid), Ids.all(gid), List.copyOf(groups), false);
    }

    public boolean isPrivileged() {
        return user.effective == 0 || keepsCapabilities;
    }

    public boolean isInGroup(int gid) {
        return gid == group.effective || groups.contains(gid);
    }

    /// Of the files that it makes.
    public RootFs.Owner owner() {
        return new RootFs.Owner(user.effective, group.effective);
    }

    Credentials withUser(Ids ids) {
        return new Credentials(ids, group, groups, keepsCapabilities);
    }

    Credentials withGroup(Ids ids) {
        return new Credentials(user, ids, groups, keepsCapabilities);
    }

    Credentials withGroups(List<Integer> gids) {
        return new Credentials(user, group, List.copyOf(gids), keepsCapabilities);
    }

    Credentials keepingCapabilities() {
        return new Credentials(user, group, groups, isPrivileged());
    }

    Credentials afterExec() {
        return new Credentials(user.savingEffective(), group.savingEffective(), groups, false);
    }
}
