package dev.ordeal.applicationchecks.serial;

import java.util.Comparator;
import java.util.List;

/// One thing that the reads of two episodes are compared by.
///
/// @param path the name of a read, and a JSON pointer into its result in which `*` stands for all elements of a list: `orders/*/seat`
record Field(String path, Aspect aspect) implements Comparable<Field> {
    static final String ELEMENTS = "/*";

    /// In the order in which they explain a difference best.
    enum Aspect {
        /// Why a read has no result.
        STATUS,
        LENGTH,
        VALUE,
        /// Which values are together in an element of a list.
        ROWS,

        /// The [Relations] of a field whose values are noise: whether they are distinct, whether they refer to another field, and by how
        /// much a number has changed.
        DISTINCTNESS,
        LINK,
        CHANGE;

        boolean isRelation() {
            return compareTo(ROWS) > 0;
        }
    }

    private static final Comparator<Field> ORDER =
            Comparator.comparing(Field::aspect).thenComparing(Field::path);

    /// Of two fields that differ, the outer one says more.
    static final Comparator<Field> OUTER_FIRST =
            Comparator.comparing(Field::aspect)
                    .thenComparingInt(field -> field.path.split("/", -1).length);

    String read() {
        String[] names = path.split("/", 3);
        return (names[0].equals(SerialCheck.OUTSIDE) && names.length > 1)
                        || RowsRead.Place.of(path).isPresent()
                ? names[0] + "/" + names[1]
                : names[0];
    }

    /// Whether it is the field with this path, or inside it.
    boolean isWithin(String other) {
        return isWithin(path, other);
    }

    /// @param pattern a path in which `*` stands for any one name
    static boolean isWithin(String path, String pattern) {
        String[] names = path.split("/", -1);
        String[] wanted = pattern.split("/", -1);
        for (int i = 0; i < wanted.length; i++) {
            if (i == names.length || !(wanted[i].equals("*") || wanted[i].equals(names[i]))) {
                return false;
            }
        }
        return true;
    }

    /// Whether it may differ if the fields with these paths may. So may the rows that contain them.
    boolean isExcusedBy(List<String> paths) {
        return paths.stream()
                .anyMatch(other ->
                        isWithin(other) || (aspect == Aspect.ROWS && isWithin(other, path)));
    }

    /// Whether a difference here implies differences in everything inside.
    boolean isStructural() {
        return aspect == Aspect.STATUS || aspect == Aspect.LENGTH;
    }

    @Override
    public int compareTo(Field other) {
        return ORDER.compare(this, other);
    }
}
