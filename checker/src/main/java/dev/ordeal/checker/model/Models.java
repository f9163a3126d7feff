package dev.ordeal.checker.model;

import static dev.ordeal.checker.io.Json.EXACT_JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.ordeal.checker.history.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;

/// Finds our models by name. `register from 0` is a register whose initial value is 0.
public final class Models {
    /// Separates the name of a model from its initial value.
    public static final String FROM = " from ";

    /// After [#FROM], says that a map has the initial value of each key.
    public static final String KEYS = "keys ";

    private static final List<Model<?>> ALL =
            List.of(
                    new Register("register"),
                    new Register("cas-register"),
                    new GetAndSet("get-and-set", Absent.ABSENT),
                    new VersionedRegister("versioned-register", true),
                    new VersionedRegister("revision-register", false),
                    new WatchedRegister("watch"),
                    new VersionedPut("versioned-put"),
                    new Upsert("upsert"),
                    new KeyValue("kv", Absent.ABSENT),
                    new KeyValue("kv-append", ""),
                    new ListsAndTexts("kv-lists"),
                    new EtcdStore("etcd"),
                    new AppendList("append-list"),
                    new DeclaredList("declared-list"),
                    new MultiRegister("multi-register"),
                    new Bank("bank"),
                    new Bank("overdraft-bank", new Bank.Accounts(false, Map.of()), true),
                    new Mutex("mutex"),
                    new OwnedLock("lock"),
                    new LeaseLock("lease-lock", false),
                    new LeaseLock("reentrant-lock", true),
                    new Semaphore("semaphore", 1),
                    new Counter("counter"),
                    new ValueSet("set"),
                    new Queue("queue", Queue.Discipline.FIFO),
                    new Queue("stack", Queue.Discipline.LIFO),
                    new Queue("priority-queue", Queue.Discipline.PRIORITY),
                    new BoundedQueue("bounded-queue", 1),
                    new UnorderedQueue("unordered-queue", false),
                    new UnorderedQueue("at-least-once-queue", true),
                    new UniqueIds("unique-ids"),
                    new MonotonicIds("monotonic-ids"));

    private Models() {}

    public static List<Model<?>> all() {
        return ALL;
    }

    /// Whether a model is one of [#all], perhaps with another initial state.
    public static boolean isBuiltIn(Model<?> model) {
        if (model instanceof StartingByKey wrapper) {
            return isBuiltIn(wrapper.model());
        }
        return !(model instanceof StepModel)
                && model.getClass().getPackageName().equals(Models.class.getPackageName());
    }

    /// The name of a model in a finding. A user's `counter` is called `own counter`, so that no report takes it for the built-in one.
    public static String distinctName(Model<?> model) {
        String plain = model.name().split(FROM, 2)[0];
        boolean isTaken =
                !isBuiltIn(model) && ALL.stream().anyMatch(ours -> ours.name().equals(plain));
        return isTaken ? "own " + model.name() : model.name();
    }

    /// The model with this name, optionally with ` from ` and a value; empty if there is none. It is one of ours, or one of another jar
    /// by its own name ([ServiceLoader]) or that of its class, for which the context class loader looks.
    public static Optional<Model<?>> named(String name) {
        int from = name.indexOf(FROM);
        String plain = from < 0 ? name : name.substring(0, from);
        Optional<Model<?>> own = ALL.stream().filter(it -> it.name().equals(plain)).findFirst();
        Optional<Model<?>> known = own.or(() -> foreign(plain));
        if (from < 0) {
            return known;
        }
        String value = name.substring(from + FROM.length());
        if (value.startsWith(KEYS)
                && typed(value.substring(KEYS.length())) instanceof Map<?, ?> keys) {
            return known.flatMap(model -> StartingByKey.of(name, model, keys));
        }
        Object start = typed(value);
        return known.flatMap(model -> model.startingWith(start, name));
    }

    /// The operation that adds an element to a collection, or a number to a counter; empty for other models.
    public static Optional<String> adding(Model<?> model) {
        Set<String> known = model.vocabulary().operations().keySet();
        return Stream.of("add", "enqueue", "append").filter(known::contains).findFirst();
    }

    /// A value as users type it: JSON, or a text without quotes.
    private static Object typed(String text) {
        try {
            Values values = new Values();
            return values.get(values.of(EXACT_JSON.readValue(text, Object.class)), Absent.ABSENT);
        } catch (JsonProcessingException noJson) {
            return text;
        }
    }

    private static Optional<Model<?>> foreign(String name) {
        for (Model<?> model : ServiceLoader.load(Model.class)) {
            if (model.name().equals(name)) {
                return Optional.of(model);
            }
        }
        if (!name.contains(".")) {
            return Optional.empty();
        }
        try {
            Class<?> type =
                    Class.forName(name, true, Thread.currentThread().getContextClassLoader());
            return Model.class.isAssignableFrom(type)
                    ? Optional.of((Model<?>) type.getConstructor().newInstance())
                    : Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalArgumentException(
                    "the model %s cannot be made: it needs a public constructor without parameters (%s)"
                            .formatted(name, e),
                    e);
        }
    }
}
