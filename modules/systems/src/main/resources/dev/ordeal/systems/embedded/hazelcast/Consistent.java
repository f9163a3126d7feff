
/// The structures of the CP subsystem, which Raft replicates.
final class Structures implements LinePort.Library {
    private final com.hazelcast.cp.CPSubsystem cp;

    Structures(com.hazelcast.core.HazelcastInstance member) {
        this.cp = member.getCPSubsystem();
    }

    /// The lock that a client holds. Hazelcast gives locks to threads, and each client has one.
    private final ThreadLocal<String> held = new ThreadLocal<>();

    /// @param repeats whether a member repeats an operation that may have happened, which is the default; otherwise it throws
    static void configure(Config config, int members, boolean repeats) {
        config.getCPSubsystemConfig().setCPMemberCount(members).setSessionTimeToLiveSeconds(10).setSessionHeartbeatIntervalSeconds(1)
                .setFailOnIndeterminateOperationState(!repeats);
    }

    @Override
    public Object ask(String f, String[] words) throws Exception {
        String key = words[0];
        switch (f) {
            case "generate":
                return cp.getAtomicLong(key).incrementAndGet();
            case "increment":
                cp.getAtomicLong(key).addAndGet(Long.parseLong(words[1]));
                return LinePort.DONE;
            case "write":
                cp.getAtomicReference(key).set(words[1]);
                return LinePort.DONE;
            case "cas":
                if (!cp.getAtomicReference(key).compareAndSet(words[1], words[2])) {
                    throw new LinePort.Refused();
                }
                return LinePort.DONE;
            case "read":
                return key.startsWith("counter") ? (Object) cp.getAtomicLong(key).get() : cp.getAtomicReference(key).get();
            case "acquire":
                long fence = cp.getLock(key).tryLockAndGetFence(500, java.util.concurrent.TimeUnit.MILLISECONDS);
                if (fence == com.hazelcast.cp.lock.FencedLock.INVALID_FENCE) {
                    throw new LinePort.Refused();
                }
                held.set(key);
                return fence;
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

    /// Whether the lock was still the client's.
    private boolean unlocks(String key) {
        try {
            cp.getLock(key).unlock();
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
