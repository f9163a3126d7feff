package dev.ordeal.search.serial;

import dev.ordeal.virtual.protocol.CallEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A service that a seed generates: two operations and a read, made of calls to a database, a lock, a cache and a job.
///
/// @param programs by the names of the operations, with one for [#JOB]
/// @param sharesJobs whether both of its two workers take each job. Otherwise only the first does
record TinyService(Map<String, List<Instruction>> programs, boolean sharesJobs) {
    static final List<String> CHANGES = List.of("buy", "pay");
    static final String READ = "item";
    static final String JOB = "job";
    static final List<String> CELLS = List.of("x", "y");

    /// Each thread has one register.
    enum Action {
        LOAD(CallEffect.READ),

        /// Loads the cell. Unless it is 0, the request is refused.
        REQUIRE_ZERO(CallEffect.READ),

        /// Loads the cell. Unless it is 0, the next instruction is skipped.
        IF_ZERO(CallEffect.READ),

        /// Writes the register plus one.
        STORE(CallEffect.WRITE),
        INCREMENT(CallEffect.WRITE),

        /// Sets a cell that is 0, and otherwise fails with a server error.
        INSERT(CallEffect.WRITE),

        /// Sets a cell that is 0, and then skips the next two instructions.
        CREATE(CallEffect.WRITE),
        /// Loads the cell. If it is 0, the next two instructions are skipped.
        IF_SET(CallEffect.READ),
        /// The lock also ends with its thread.
        LOCK(CallEffect.WRITE),

        /// On a hit, the next two instructions are skipped.
        LOOK_UP(CallEffect.READ),
        FILL(CallEffect.WRITE),
        EVICT(CallEffect.WRITE),
        ENQUEUE(CallEffect.PUBLISH);

        final CallEffect effect;

        Action(CallEffect effect) {
            this.effect = effect;
        }
    }

    record Instruction(Action action, String data) {
        @Override
        public String toString() {
            return action + " " + data;
        }
    }

    static TinyService of(int seed) {
        Random random = new Random(new Random(seed).nextLong());
        boolean hasCache = random.nextInt(3) == 0;
        boolean hasJob = random.nextInt(3) == 0;
        Map<String, List<Instruction>> programs = new TreeMap<>();
        for (String name : Stream.concat(CHANGES.stream(), Stream.of(JOB)).toList()) {
            List<Instruction> program = new ArrayList<>(change(random, name.equals(JOB) ? 2 : 6));
            if (random.nextInt(4) == 0) {
                program.addAll(change(random, 2));
            }
            if (hasCache) {
                program.add(
                        random.nextBoolean() ? 0 : program.size(),
                        new Instruction(Action.EVICT, "cache"));
            }
            if (hasJob && !name.equals(JOB) && random.nextInt(3) > 0) {
                program.add(
                        random.nextInt(4) == 0 ? 0 : program.size(),
                        new Instruction(Action.ENQUEUE, "queue"));
            }
            if (random.nextBoolean()) {
                program.addFirst(new Instruction(Action.LOCK, "lock"));
            }
            programs.put(name, program);
        }
        Instruction load = new Instruction(Action.LOAD, "y");
        programs.put(
                READ,
                hasCache
                        ? List.of(
                                new Instruction(Action.LOOK_UP, "cache"),
                                load,
                                new Instruction(Action.FILL, "cache"))
                        : List.of(load));
        return new TinyService(programs, false);
    }

    TinyService sharingJobs() {
        return new TinyService(programs, true);
    }

    private static List<Instruction> change(Random random, int kinds) {
        String source = CELLS.get(random.nextInt(CELLS.size()));
        String target = CELLS.get(random.nextInt(CELLS.size()));
        return switch (random.nextInt(kinds)) {
            case 0 -> List.of(new Instruction(Action.INCREMENT, target));
            case 1 ->
                    List.of(
                            new Instruction(Action.LOAD, source),
                            new Instruction(Action.STORE, target));
            case 2 ->
                    List.of(
                            new Instruction(Action.REQUIRE_ZERO, source),
                            new Instruction(Action.INCREMENT, target));
            // These two take their other path only on a used key.
            case 3 ->
                    List.of(
                            new Instruction(Action.CREATE, target),
                            new Instruction(Action.LOAD, target),
                            new Instruction(Action.STORE, target));
            case 4 ->
                    List.of(
                            new Instruction(Action.IF_SET, source),
                            new Instruction(Action.LOAD, target),
                            new Instruction(Action.STORE, target));
            default ->
                    List.of(
                            new Instruction(Action.IF_ZERO, target),
                            new Instruction(Action.INSERT, target));
        };
    }
}
