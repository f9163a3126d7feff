
/// The structures that Hazelcast had before its CP subsystem: each side of a partition goes on with its own copy.
final class Structures implements LinePort.Library {
    private final com.hazelcast.core.HazelcastInstance member;

    Structures(com.hazelcast.core.HazelcastInstance member) {
        this.member = member;
    }

    /// The lock that a client holds. Hazelcast gives locks to threads, and each client has one.
    private final ThreadLocal<String> held = new ThreadLocal<>();

    static void configure(Config config, int members, boolean repeats) {}

    @Override
    public Object ask(String f, String[] words) throws Exception {
        String key = words[0];
        switch (f) {
            case "generate":
                return member.getAtomicLong(key).incrementAndGet();
            case "increment":
                member.getAtomicLong(key).addAndGet(Long.parseLong(words[1]));
                return LinePort.DONE;
            case "enqueue":
                member.getQueue(key).add(words[1]);
                return LinePort.DONE;
            case "dequeue":
                return member.getQueue(key).poll();
            case "write":
                member.getAtomicReference(key).set(words[1]);
                return LinePort.DONE;
            case "cas":
                if (!member.getAtomicReference(key).compareAndSet(words[1], words[2])) {
                    throw new LinePort.Refused();
                }
                return LinePort.DONE;
            case "read":
                return key.startsWith("counter")
                        ? (Object) member.getAtomicLong(key).get()
                        : member.getAtomicReference(key).get();
            case "acquire":
                if (!member.getLock(key).tryLock(500, java.util.concurrent.TimeUnit.MILLISECONDS)) {
                    throw new LinePort.Refused();
                }
                held.set(key);
                return LinePort.DONE;
            case "release":
                held.remove();
                if (!unlocks(key)) {
                    throw new LinePort.Refused();
                }
                return LinePort.DONE;
            default:
                throw new LinePort.Failed("no " + f);
        }
    }

    /// Whether the lock was still the client's. After a partition it may be another one's.
    private boolean unlocks(String key) {
        try {
            member.getLock(key).unlock();
            return true;
        } catch (IllegalMonitorStateException e) {
            return false;
        }
    }

    @Override
    public void left() {
        if (held.get() != null) {
            unlocks(held.get());
        }
    }
}
