package dev.ordeal.junit;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;

/// Reads where the file of a class is, and which other classes it names.
final class ClassFiles {
    // The tags of the constant pool: JVMS §4.4.
    private static final int CONSTANT_UTF8 = 1;
    private static final int CONSTANT_LONG = 5;
    private static final int CONSTANT_DOUBLE = 6;
    private static final int CONSTANT_CLASS = 7;
    private static final int CONSTANT_STRING = 8;
    private static final int CONSTANT_METHOD_HANDLE = 15;
    private static final int CONSTANT_METHOD_TYPE = 16;

    private ClassFiles() {}

    /// Returns the URL of the jar or the folder that has a class; empty if it has no file.
    static String findPlace(Class<?> type) {
        return findPlace(type.getName().replace('.', '/'), type);
    }

    private static String findPlace(String internalName, Class<?> user) {
        String file = internalName + ".class";
        URL found = user.getClassLoader() == null ? null : user.getClassLoader().getResource(file);
        // The URL may have escapes, so the file's name is removed by its number of parts.
        return found == null
                ? ""
                : found.toString()
                        .replaceFirst("(/[^/]*){" + file.split("/", -1).length + "}$", "");
    }

    /// Returns the classes of the same jar or folder that a class names, without initializing them.
    static List<Class<?>> findUsedNeighbours(Class<?> type) {
        String place = findPlace(type);
        List<Class<?>> used = new ArrayList<>();
        for (String name : readClassNames(type)) {
            if (!name.startsWith("java/") && findPlace(name, type).equals(place)) {
                try {
                    used.add(Class.forName(name.replace('/', '.'), false, type.getClassLoader()));
                } catch (ClassNotFoundException | NoClassDefFoundError e) {
                    // The test cannot use it either.
                }
            }
        }
        return used;
    }

    private static List<String> readClassNames(Class<?> type) {
        try (InputStream file =
                type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file == null
                    ? List.of()
                    : readClassNames(new DataInputStream(new BufferedInputStream(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> readClassNames(DataInputStream in) throws IOException {
        in.skipNBytes(8); // The magic number and the version.
        String[] texts = new String[in.readUnsignedShort()];
        List<Integer> names = new ArrayList<>();
        int index = 1;
        while (index < texts.length) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case CONSTANT_UTF8 -> texts[index] = in.readUTF();
                case CONSTANT_CLASS -> names.add(in.readUnsignedShort());
                case CONSTANT_STRING, CONSTANT_METHOD_TYPE -> in.skipNBytes(2);
                case CONSTANT_METHOD_HANDLE -> in.skipNBytes(3);
                case CONSTANT_LONG, CONSTANT_DOUBLE -> in.skipNBytes(8);
                default -> in.skipNBytes(4);
            }
            index += tag == CONSTANT_LONG || tag == CONSTANT_DOUBLE ? 2 : 1;
        }
        return names.stream().map(name -> texts[name]).toList();
    }
}
