package dev.ordeal.virtual.agent;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullUnmarked;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Leads the calls of one class through [Hooks] and its companions. Method bodies change, nothing else, so classes that are already loaded
/// can be changed too.
@NullUnmarked
final class Rewriting extends ClassVisitor {
    private static final String HOOK = "dev/ordeal/virtual/agent/Hooks";
    private static final String NETWORK_HOOK = "dev/ordeal/virtual/agent/NetworkHooks";
    private static final String DISK_HOOK = "dev/ordeal/virtual/agent/DiskHooks";
    private static final String FILE_HOOK = "dev/ordeal/virtual/agent/FileHooks";
    private static final String BOOLEAN = "java/lang/Boolean";

    /// Calls that lead to the static method of Hooks with the same name and arguments (the receiver first).
    private static final Set<String> CALLS =
            Set.of(
                    "java/lang/System.nanoTime()J",
                    "java/lang/System.currentTimeMillis()J",
                    "jdk/internal/misc/VM.getNanoTimeAdjustment(J)J",
                    "java/lang/Math.random()D",
                    "java/lang/System.getenv(Ljava/lang/String;)Ljava/lang/String;",
                    "java/lang/System.getenv()Ljava/util/Map;",
                    "java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)Ljava/lang/ref/Cleaner$Cleanable;",
                    "java/lang/Runtime.availableProcessors()I",
                    "java/lang/Runtime.totalMemory()J",
                    "java/lang/Runtime.freeMemory()J",
                    "java/lang/Runtime.exit(I)V",
                    "java/lang/Runtime.halt(I)V",
                    "java/lang/System.exit(I)V");

    /// The same outside of the JDK, and in its fork/join classes.
    private static final String IDENTITY = "java/lang/Thread.currentThread()Ljava/lang/Thread;";

    /// What the JDK itself calls, other than for the code that asks it for the time.
    private static final Map<String, String> STANDING =
            Map.of("nanoTime", "standingNanoTime", "currentTimeMillis", "standingMillis");

    /// What `java.time` calls, for the tested code or for the JDK.
    private static final Map<String, String> ASKED = Map.of("currentTimeMillis", "askedMillis");

    private static final Map<String, String> FORK_JOIN =
            Map.of(
                    "jdk/internal/misc/Unsafe.park(ZJ)V", "unsafePark",
                    "jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)V", "unsafeUnpark");

    private static final Map<String, String> THREAD_SEEDS =
            Map.of(
                    "java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J", "threadSeed",
                    "java/util/concurrent/atomic/AtomicInteger.addAndGet(I)I", "threadProbe");

    private static final Map<String, String> SEEDS =
            Map.of("java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J", "seed");

    /// Methods for which Hooks has others that do their work in a simulation.
    static final Set<String> ASK =
            Set.of(
                    "java/lang/ClassLoader.getSystemClassLoader()Ljava/lang/ClassLoader;",
                    "java/lang/Thread.alive()Z",
                    "java/lang/Thread.getStackTrace()[Ljava/lang/StackTraceElement;",
                    "java/lang/Thread.interrupt()V",
                    "java/lang/Thread.isInterrupted()Z",
                    "java/lang/Thread.threadState()Ljava/lang/Thread$State;",
                    "java/lang/VirtualThread.schedule(Ljava/lang/Runnable;JLjava/util/concurrent/TimeUnit;)Ljava/util/concurrent/Future;",
                    "java/lang/VirtualThread.parkOnCarrierThread(ZJ)V",
                    "java/lang/Thread$ThreadIdentifiers.next()J",
                    "java/util/Random.seedUniquifier()J",
                    "java/security/SecureRandom.nextBytes([B)V",
                    "sun/management/RuntimeImpl.getStartTime()J",
                    "sun/management/RuntimeImpl.getUptime()J");

    /// Methods that first tell Hooks.
    static final Set<String> TELL =
            Set.of(
                    "java/lang/ClassLoader.postDefineClass(Ljava/lang/Class;Ljava/security/ProtectionDomain;)V",
                    "java/lang/VirtualThread.start(Ljdk/internal/vm/ThreadContainer;)V");

    /// The JVM has a thread that makes the next owners of monitors runnable. It ends at once: [Threads] does it.
    private static final String UNBLOCKS = "java/lang/VirtualThread.unblockVirtualThreads()V";

    /// Netty's own copy of `Boolean.getBoolean`, in whatever package a library has put Netty.
    private static final String NETTY =
            "io/netty/util/internal/SystemPropertyUtil.getBoolean(Ljava/lang/String;Z)Z";

    /// Methods of the JDK that must change, and have not been seen: there should be none after the start.
    static final Set<String> UNSEEN = ConcurrentHashMap.newKeySet();

    static {
        UNSEEN.addAll(ASK);
        UNSEEN.addAll(TELL);
        UNSEEN.addAll(FileHooks.PLACED.keySet());
        UNSEEN.addAll(FileHooks.ASKED);
        UNSEEN.addAll(LibraryHooks.ASKED);
        UNSEEN.addAll(ProcessHooks.ASKED);
        UNSEEN.addAll(Refusals.TOLD);
        UNSEEN.add(UNBLOCKS);
    }

    private final String owner;
    private final boolean jdk;
    private final boolean points;
    boolean changed;

    /// @param points whether threads may lose the processor at each access to shared memory
    Rewriting(ClassVisitor next, String owner, boolean jdk, boolean points) {
        super(Opcodes.ASM9, next);
        this.points = points;
        this.owner = owner;
        this.jdk = jdk;
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
        return next == null || (access & (Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT)) != 0
                ? next
                : new Body(next, access, name, descriptor);
    }

    private static boolean isObject(Type type) {
        return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY;
    }

    private static String erased(Type type) {
        return isObject(type) ? "Ljava/lang/Object;" : type.getDescriptor();
    }

    /// The hook for a call; null if the call stays.
    private String hook(String method, String call, String called) {
        if (CALLS.contains(call)) {
            boolean asked = owner.startsWith("java/time/") || owner.equals("java/util/Date");
            return jdk ? (asked ? ASKED : STANDING).getOrDefault(called, called) : called;
        }
        boolean forkJoin =
                owner.startsWith("java/util/concurrent/ForkJoin")
                        || owner.startsWith("java/util/concurrent/DelayScheduler")
                        || owner.startsWith("java/util/concurrent/CountedCompleter");
        if ((!jdk || forkJoin) && call.equals(IDENTITY)) {
            return called;
        }
        if (forkJoin) {
            return FORK_JOIN.get(call);
        }
        if (method.equals("java/util/concurrent/ThreadLocalRandom.localInit()V")) {
            return THREAD_SEEDS.get(call);
        }
        if (owner.equals("java/util/SplittableRandom")
                || owner.startsWith("jdk/internal/random/")) {
            return SEEDS.get(call);
        }
        return method.startsWith("java/lang/Thread.<init>")
                        && call.equals("java/lang/Thread.isDaemon()Z")
                ? "inheritsDaemon"
                : null;
    }

    private final class Body extends MethodVisitor {
        private final int access;
        private final String name;
        private final String descriptor;
        private final String self;

        Body(MethodVisitor next, int access, String name, String descriptor) {
            super(Opcodes.ASM9, next);
            this.access = access;
            this.name = name;
            this.descriptor = descriptor;
            this.self = owner + "." + name + descriptor;
        }

        private void call(String in, String method, String type) {
            changed = true;
            super.visitMethodInsn(Opcodes.INVOKESTATIC, in, method, type, false);
        }

        // The whole method

        @Override
        public void visitCode() {
            super.visitCode();
            UNSEEN.remove(self);
            if (FileHooks.PLACED.containsKey(self)) {
                place(FileHooks.PLACED.get(self));
            }
            if (NetworkHooks.ASKED.contains(self)) {
                ask(NETWORK_HOOK);
            } else if (FileHooks.ASKED.contains(self)) {
                ask(FILE_HOOK);
            } else if (LibraryHooks.ASKED.contains(self)) {
                ask("dev/ordeal/virtual/agent/LibraryHooks");
            } else if (ProcessHooks.ASKED.contains(self) || self.equals(ProcessHooks.JVMS)) {
                ask("dev/ordeal/virtual/agent/ProcessHooks");
            } else if (Refusals.TOLD.contains(self) || Refusals.TOLD_BY_SOME.contains(self)) {
                tell("dev/ordeal/virtual/agent/Refusals", "V");
            } else if (ASK.contains(self)) {
                ask(HOOK);
            } else if (DiskHooks.TOLD.contains(self)) {
                Label on = new Label();
                call(DISK_HOOK, "isThere", "()Z");
                super.visitJumpInsn(Opcodes.IFEQ, on);
                tell(DISK_HOOK, "V");
                goesOn(on);
            } else if (TELL.contains(self)) {
                tell(HOOK, "V");
            } else if (self.equals(
                    "java/util/concurrent/locks/LockSupport.unpark(Ljava/lang/Thread;)V")) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                call(HOOK, "carried", "(Ljava/lang/Thread;)Ljava/lang/Thread;");
                super.visitVarInsn(Opcodes.ASTORE, 0);
            } else if (self.endsWith(NETTY)) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitVarInsn(Opcodes.ILOAD, 1);
                call(NETWORK_HOOK, "usual", "(Ljava/lang/String;Z)Z");
                super.visitVarInsn(Opcodes.ISTORE, 1);
            } else if (self.equals(UNBLOCKS)) {
                changed = true;
                super.visitInsn(Opcodes.RETURN);
                goesOn(new Label());
            }
        }

        /// `if (Hooks.isInside()) return hooks.method(this, arguments);`
        private void ask(String hooks) {
            Label on = new Label();
            if (owner.equals("java/lang/Thread")) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                call(HOOK, "isCarried", "(Ljava/lang/Object;)Z");
            } else {
                call(hooks.equals(FILE_HOOK) ? FILE_HOOK : HOOK, "isInside", "()Z");
            }
            super.visitJumpInsn(Opcodes.IFEQ, on);
            Type type = Type.getReturnType(descriptor);
            tell(hooks, erased(type));
            if (isObject(type)) {
                super.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
            }
            super.visitInsn(type.getOpcode(Opcodes.IRETURN));
            goesOn(on);
        }

        /// `path = FileHooks.method(path)` for each path that the method gets.
        private void place(List<String> methods) {
            int at = (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
            Iterator<String> next = methods.iterator();
            for (Type type : Type.getArgumentTypes(descriptor)) {
                if (isObject(type) && FileHooks.isPath(type.getInternalName())) {
                    String method = next.next();
                    boolean opens = method.startsWith("opens");
                    super.visitVarInsn(Opcodes.ALOAD, at);
                    if (opens) {
                        super.visitVarInsn(Opcodes.ILOAD, at + 1);
                    }
                    String object = "Ljava/lang/Object;";
                    call(FILE_HOOK, method, "(" + object + (opens ? "I)" : ")") + object);
                    super.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
                    super.visitVarInsn(Opcodes.ASTORE, at);
                }
                at += type.getSize();
            }
        }

        /// Where the original method begins.
        private void goesOn(Label on) {
            super.visitLabel(on);
            super.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            super.visitInsn(Opcodes.NOP);
        }

        private void tell(String hooks, String returns) {
            StringBuilder parameters = new StringBuilder("(");
            int at = 0;
            if ((access & Opcodes.ACC_STATIC) == 0) {
                super.visitVarInsn(Opcodes.ALOAD, at++);
                parameters.append("Ljava/lang/Object;");
            }
            for (Type type : Type.getArgumentTypes(descriptor)) {
                super.visitVarInsn(type.getOpcode(Opcodes.ILOAD), at);
                at += type.getSize();
                parameters.append(erased(type));
            }
            call(hooks, name, parameters + ")" + returns);
        }

        // Its instructions

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.ARETURN && self.equals(DiskHooks.MAPS)) {
                super.visitInsn(Opcodes.DUP);
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitVarInsn(Opcodes.ALOAD, 1);
                super.visitVarInsn(Opcodes.LLOAD, 2);
                super.visitVarInsn(Opcodes.LLOAD, 4);
                call(
                        DISK_HOOK,
                        "mapped",
                        "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;JJ)V");
            }
            if (opcode == Opcodes.MONITORENTER) {
                point();
            }
            super.visitInsn(opcode);
        }

        /// Where another thread may come in between: before the tested code touches shared memory or a monitor.
        private void point() {
            if (points && !jdk && !name.equals("<clinit>") && !name.equals("<init>")) {
                call(HOOK, "point", "()V");
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String in, String field, String type) {
            point();
            String whole = in + "." + field;
            if (whole.equals("java/util/ImmutableCollections.SALT32L")
                    && opcode == Opcodes.GETSTATIC) {
                changed = true;
                super.visitLdcInsn(0x9E37_79B9L);
            } else if (whole.equals("java/util/ImmutableCollections.REVERSE")
                    && opcode == Opcodes.GETSTATIC) {
                changed = true;
                super.visitInsn(Opcodes.ICONST_0);
            } else if (ProcessStatics.FIRST.containsKey(whole) && !name.equals("<clinit>")) {
                ofProcess(opcode, in, field, type);
            } else {
                super.visitFieldInsn(opcode, in, field, type);
                if (opcode == Opcodes.GETSTATIC && jdk && field.equals("ASYNC_POOL")) {
                    call(HOOK, "commonPool", "(" + type + ")" + type);
                } else if (opcode == Opcodes.GETSTATIC
                        && whole.equals("java/net/DatagramSocket.factory")) {
                    call(NETWORK_HOOK, "datagrams", "(" + type + ")" + type);
                }
            }
        }

        private void ofProcess(int opcode, String in, String field, String type) {
            boolean reads = opcode == Opcodes.GETSTATIC;
            boolean flag = type.equals("Z");
            if (flag && !reads) {
                box();
            }
            super.visitFieldInsn(Opcodes.GETSTATIC, in, field, type);
            if (flag) {
                box();
            }
            super.visitLdcInsn(in + "." + field);
            call(
                    "dev/ordeal/virtual/agent/ProcessStatics",
                    reads ? "read" : "write",
                    "(Ljava/lang/Object;"
                            + (reads ? "" : "Ljava/lang/Object;")
                            + "Ljava/lang/String;)Ljava/lang/Object;");
            super.visitTypeInsn(
                    Opcodes.CHECKCAST, flag ? BOOLEAN : Type.getType(type).getInternalName());
            if (flag) {
                super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, BOOLEAN, "booleanValue", "()Z", false);
            }
            if (!reads) {
                super.visitFieldInsn(opcode, in, field, type);
            }
        }

        private void box() {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, BOOLEAN, "valueOf", "(Z)L" + BOOLEAN + ";", false);
        }

        /// `System::nanoTime` is no call, but a constant.
        @Override
        public void visitInvokeDynamicInsn(
                String called, String type, Handle bootstrap, Object... arguments) {
            Object[] others = arguments.clone();
            for (int i = 0; i < others.length; i++) {
                if (others[i] instanceof Handle handle
                        && handle.getTag() == Opcodes.H_INVOKESTATIC) {
                    String name = handle.getName();
                    String call = handle.getOwner() + "." + name + handle.getDesc();
                    if (CALLS.contains(call) || (!jdk && call.equals(IDENTITY))) {
                        changed = true;
                        others[i] =
                                new Handle(handle.getTag(), HOOK, name, handle.getDesc(), false);
                    }
                }
            }
            super.visitInvokeDynamicInsn(called, type, bootstrap, others);
        }

        @Override
        public void visitMethodInsn(
                int opcode, String in, String called, String type, boolean ofInterface) {
            String call = in + "." + called + type;
            if (in.startsWith("java/util/") && !in.startsWith("java/util/function/")) {
                point();
            }
            String hook = hook(self, call, called);
            if (hook != null) {
                String receiver = in.startsWith("jdk/") ? "Ljava/lang/Object;" : "L" + in + ";";
                call(
                        HOOK,
                        hook,
                        "(" + (opcode == Opcodes.INVOKESTATIC ? "" : receiver) + type.substring(1));
            } else if (call.equals("java/lang/Thread.start0()V")) {
                call(HOOK, "start", "(Ljava/lang/Thread;)V");
            } else if (owner.equals("java/lang/ref/WeakReference")
                    && call.equals("java/lang/ref/Reference.<init>(Ljava/lang/Object;)V")) {
                super.visitVarInsn(Opcodes.ALOAD, 1);
                call(HOOK, "holds", "(Ljava/lang/Object;)Ljava/lang/ref/ReferenceQueue;");
                super.visitMethodInsn(
                        opcode,
                        in,
                        called,
                        "(Ljava/lang/Object;Ljava/lang/ref/ReferenceQueue;)V",
                        false);
            } else {
                super.visitMethodInsn(opcode, in, called, type, ofInterface);
                if (!jdk
                        && call.equals(
                                "java/util/concurrent/ForkJoinPool.commonPool()Ljava/util/concurrent/ForkJoinPool;")) {
                    String pool = Type.getReturnType(type).getDescriptor();
                    call(HOOK, "commonPool", "(" + pool + ")" + pool);
                }
            }
        }
    }
}
