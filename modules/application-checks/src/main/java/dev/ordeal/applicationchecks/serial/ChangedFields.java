package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Names the fields in which the new version shows the objects of the old one differently from its own. They may rightly lack a new field,
/// or keep an earlier default. But if one of their values has disappeared too, a migration may have had to move it.
record ChangedFields(VersionHistory run, VersionFindings findings) {
    void judge() {
        VersionReads reads = run.reads();
        Set<Field> named = new HashSet<>();
        for (int place = 0; place < run.places(); place++) {
            VersionReferences before = reads.onOld.references(Stage.OLD, place);
            VersionReferences migrated = reads.atEnd.references(Stage.OLD, place);
            VersionReferences fresh = reads.atEnd.references(Stage.NEW, place);
            if (!before.and(migrated).and(fresh).areComplete(3)) {
                continue;
            }
            for (Field field : fresh.fields()) {
                if (fresh.agreeOn(field)
                        && migrated.agreeOn(field)
                        && !migrated.at(field).equals(fresh.at(field))
                        && named.add(field)) {
                    String values =
                            "%s on objects of the old version, and %s on new ones"
                                    .formatted(
                                            VersionReferences.inWords(field, migrated.at(field)),
                                            VersionReferences.inWords(field, fresh.at(field)));
                    note(field, values, lostValue(field, before, migrated));
                }
            }
        }
    }

    private void note(Field field, String values, Optional<Field> lost) {
        String name = VersionReferences.nameOf(field);
        if (lost.isEmpty()) {
            findings.gaps.add("%s, which is %s".formatted(name, values));
        } else {
            findings.doubts.add(
                    "%s is %s, and the earlier value of %s is gone. If that is right, add  ignore: [%s]  under serial"
                            .formatted(name, values, lost.get().path(), field.path()));
        }
    }

    /// The field itself if the upgrade has changed it, or for a new field one of the same read that it may replace.
    private static Optional<Field> lostValue(
            Field field, VersionReferences before, VersionReferences migrated) {
        if (!before.at(field).isEmpty()) {
            return Optional.of(field)
                    .filter(same ->
                            before.agreeOn(field) && !before.at(field).equals(migrated.at(field)));
        }
        return before.fields().stream()
                .filter(old ->
                        old.read().equals(field.read())
                                && before.agreeOn(old)
                                && migrated.at(old).isEmpty())
                .findFirst();
    }
}
