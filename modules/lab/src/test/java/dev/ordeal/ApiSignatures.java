package dev.ordeal;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Writes types and their members as the lines of `public-api.txt`.
final class ApiSignatures {
    private ApiSignatures() {}

    /// Returns a line for the type, and one for each of the chosen members.
    static List<String> describe(Class<?> type, Predicate<Member> chosen) {
        return Stream.concat(
                        Stream.of(type.toGenericString()),
                        listMembers(type).filter(chosen).map(member -> describe(type, member)))
                .toList();
    }

    private static String describe(Class<?> type, Member member) {
        String text =
                member instanceof Executable call
                        ? call.toGenericString()
                        : ((Field) member).toGenericString();
        Class<?> owner = member.getDeclaringClass();
        // Users call an inherited method as one of the type itself.
        return owner == type
                ? text
                : text.replace("default ", "")
                        .replace(
                                owner.getName() + "." + member.getName(),
                                type.getName() + "." + member.getName());
    }

    /// Returns the public and protected members of a type, with the methods that it inherits from our own types.
    static Stream<Member> listMembers(Class<?> type) {
        Stream<Method> inherited =
                Stream.of(type.getMethods())
                        .filter(method ->
                                method.getDeclaringClass().getName().startsWith("dev.ordeal."));
        return Stream.<Stream<? extends Member>>of(
                        Stream.of(type.getDeclaredConstructors()),
                        Stream.of(type.getDeclaredMethods()),
                        Stream.of(type.getDeclaredFields()),
                        inherited)
                .<Member>flatMap(members -> members)
                .distinct()
                .filter(ApiSignatures::isPublic);
    }

    /// Returns the classes in the signature of a member.
    static Set<Class<?>> listTypes(Member member) {
        Set<Class<?>> types = new LinkedHashSet<>();
        if (member instanceof Executable call) {
            add(call.getAnnotatedReturnType().getType(), types);
            Arrays.stream(call.getGenericParameterTypes())
                    .forEach(parameter -> add(parameter, types));
        } else {
            add(((Field) member).getGenericType(), types);
        }
        return types;
    }

    /// Adds the classes in a type, such as both in `Map<NodeId, List<Breach>>`.
    private static void add(Type type, Set<Class<?>> all) {
        switch (type) {
            case Class<?> array when array.isArray() -> add(array.getComponentType(), all);
            case Class<?> one -> all.add(one);
            case ParameterizedType generic -> {
                add(generic.getRawType(), all);
                Arrays.stream(generic.getActualTypeArguments()).forEach(it -> add(it, all));
            }
            case GenericArrayType array -> add(array.getGenericComponentType(), all);
            case WildcardType wildcard ->
                    Arrays.stream(wildcard.getUpperBounds()).forEach(it -> add(it, all));
            default -> {}
        }
    }

    static boolean isPublic(Class<?> type) {
        for (Class<?> outer = type; outer != null; outer = outer.getDeclaringClass()) {
            if (!Modifier.isPublic(outer.getModifiers())) {
                return false;
            }
        }
        return !type.isAnonymousClass() && !type.isLocalClass();
    }

    private static boolean isPublic(Member member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && !member.isSynthetic();
    }
}
