package dev.ordeal.virtual.agent;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullUnmarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Lets a class of the user tell [RaceHooks] what it does with memory and locks, and whom it calls. Before each of these, another thread may
/// come in between.
@NullUnmarked
final class Watching extends ClassVisitor {
    private static final String HOOKS = "dev/ordeal/virtual/agent/RaceHooks";
    private static final String OBJECT = "Ljava/lang/Object;";
    private static final String TEXT = "Ljava/lang/String;";

    private static final Pattern LIBRARY = Pattern.compile("(java|javax|jdk|sun|com/sun)/.*");

    /// Calls of these tell no other thread anything, and share nothing that somebody may change.
    private static final Pattern SILENT =
            Pattern.compile(
                    "java/lang/(?!Thread|Process|Runtime$|StringBu|Iterable|Runnable|AutoCloseable|invoke/VarHandle|ref/).*"
                            + "|java/(io|time|math|text|security|nio/file|nio/charset)/.*"
                            + "|java/util/(function|regex|random)/.*"
                            + "|java/util/(Objects|Optional\\w*|Arrays|Locale|UUID|Random|SplittableRandom|StringJoiner|Scanner|Formatter|Base64.*)"
                            + "|org/(junit|assertj|hamcrest|opentest4j|slf4j)/.*"
                            + "|dev/ordeal/junit/(RecordedClient|Recorder|Answer).*"
                            + "|dev/ordeal/virtual/.*");

    private static final Pattern THREAD_METHODS =
            Pattern.compile("join|isAlive|getState|interrupted");

    private final WatchedClasses classes;
    private final Map<String, Integer> locals = new HashMap<>();
    private String owner;
    private String source = "";

    Watching(ClassVisitor next, ClassReader reader, WatchedClasses classes) {
        super(Opcodes.ASM9, next);
        this.classes = classes;
        reader.accept(new Locals(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    /// Whether a class can be watched: older ones cannot name a class as a constant.
    static boolean isPossible(ClassReader reader) {
        return (reader.readShort(6) & 0xFFFF) >= Opcodes.V1_7;
    }

    /// Finds out how many local variables each method has: what is on its stack can be kept behind them.
    private final class Locals extends ClassVisitor {
        Locals() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String type, String signature, String[] exceptions) {
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitMaxs(int stack, int most) {
                    locals.put(name + type, most);
                }
            };
        }
    }

    @Override
    public void visit(
            int version, int access, String name, String signature, String parent, String[] types) {
        owner = name;
        super.visit(version, access, name, signature, parent, types);
    }

    @Override
    public void visitSource(String file, String debug) {
        source = file == null ? "" : file;
        super.visitSource(file, debug);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String type, String signature, String[] exceptions) {
        MethodVisitor next = super.visitMethod(access, name, type, signature, exceptions);
        int none = Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT | Opcodes.ACC_BRIDGE;
        return next == null || (access & none) != 0
                ? next
                : new Body(next, access, name, locals.getOrDefault(name + type, 0));
    }

    private final class Body extends MethodVisitor {
        private final int access;
        private final String name;
        private final int free;
        private final boolean constructs;
        private final boolean initializes;
        private final Label from = new Label();
        private int line;

        Body(MethodVisitor next, int access, String name, int free) {
            super(Opcodes.ASM9, next);
            this.access = access;
            this.name = name;
            this.free = free;
            this.constructs = name.equals("<init>");
            this.initializes = name.equals("<clinit>");
        }

        private void call(String hook, String type) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, type, false);
        }

        private void where() {
            String type = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
            super.visitLdcInsn("%s.%s(%s:%s)".formatted(type, name, source, line));
        }

        private void point() {
            where();
            call("point", "(" + TEXT + ")V");
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            super.visitLineNumber(number, start);
        }

        // Beginning and end

        @Override
        public void visitCode() {
            super.visitCode();
            if (initializes) {
                super.visitInsn(Opcodes.ICONST_1);
                call("initializes", "(I)V");
            } else if (!constructs) {
                if ((access & Opcodes.ACC_SYNCHRONIZED) == 0) {
                    super.visitInsn(Opcodes.ACONST_NULL);
                } else if ((access & Opcodes.ACC_STATIC) != 0) {
                    super.visitLdcInsn(Type.getObjectType(owner));
                } else {
                    super.visitVarInsn(Opcodes.ALOAD, 0);
                }
                call("enters", "(" + OBJECT + ")V");
            }
            super.visitLabel(from);
        }

        private void ends() {
            if (initializes) {
                super.visitInsn(Opcodes.ICONST_M1);
                call("initializes", "(I)V");
            } else if (!constructs) {
                call("leaves", "()V");
            }
        }

        @Override
        public void visitMaxs(int stack, int most) {
            if (!constructs) {
                Label thrown = new Label();
                super.visitTryCatchBlock(from, thrown, thrown, null);
                super.visitLabel(thrown);
                super.visitFrame(
                        Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
                ends();
                super.visitInsn(Opcodes.ATHROW);
            }
            super.visitMaxs(stack, most);
        }

        // Instructions

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                if (constructs) {
                    super.visitVarInsn(Opcodes.ALOAD, 0);
                    call("meets", "(" + OBJECT + ")V");
                }
                ends();
                super.visitInsn(opcode);
            } else if (opcode == Opcodes.MONITORENTER) {
                point();
                super.visitInsn(Opcodes.DUP);
                super.visitInsn(Opcodes.DUP);
                call("meets", "(" + OBJECT + ")V");
                super.visitInsn(opcode);
                where();
                call("locks", "(" + OBJECT + TEXT + ")V");
            } else if (opcode == Opcodes.MONITOREXIT) {
                super.visitInsn(Opcodes.DUP);
                call("unlocks", "(" + OBJECT + ")V");
                super.visitInsn(opcode);
            } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
                point();
                super.visitInsn(Opcodes.DUP2);
                element(true);
                super.visitInsn(opcode);
                saw(ELEMENTS[opcode - Opcodes.IALOAD]);
            } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
                Type type = ELEMENTS[opcode - Opcodes.IASTORE];
                point();
                super.visitVarInsn(type.getOpcode(Opcodes.ISTORE), free);
                super.visitInsn(Opcodes.DUP2);
                element(false);
                super.visitVarInsn(type.getOpcode(Opcodes.ILOAD), free);
                saw(type);
                super.visitInsn(opcode);
            } else {
                super.visitInsn(opcode);
            }
        }

        private void element(boolean reads) {
            super.visitInsn(reads ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
            where();
            call("element", "(" + OBJECT + "IZ" + TEXT + ")V");
        }

        /// Tells the value on the top of the stack.
        private void saw(Type type) {
            super.visitInsn(type.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
            String seen =
                    switch (type.getSort()) {
                        case Type.OBJECT, Type.ARRAY -> OBJECT;
                        case Type.BYTE, Type.SHORT -> "I";
                        default -> type.getDescriptor();
                    };
            call("saw", "(" + seen + ")V");
        }

        @Override
        public void visitFieldInsn(int opcode, String in, String field, String descriptor) {
            boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
            boolean reads = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
            // Before its constructor has ended, hardly anybody else has an object.
            if (initializes || (constructs && !isStatic) || LIBRARY.matcher(in).matches()) {
                super.visitFieldInsn(opcode, in, field, descriptor);
                return;
            }
            point();
            Type type = Type.getType(descriptor);
            if (isStatic) {
                super.visitLdcInsn(Type.getObjectType(in));
            } else if (reads) {
                super.visitInsn(Opcodes.DUP);
            } else {
                super.visitVarInsn(type.getOpcode(Opcodes.ISTORE), free);
                super.visitInsn(Opcodes.DUP);
            }
            super.visitLdcInsn(in + "." + field);
            super.visitInsn(reads ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
            where();
            call("field", "(" + OBJECT + TEXT + "Z" + TEXT + ")V");
            if (!reads) {
                if (!isStatic) {
                    super.visitVarInsn(type.getOpcode(Opcodes.ILOAD), free);
                }
                saw(type);
            }
            super.visitFieldInsn(opcode, in, field, descriptor);
            if (reads) {
                saw(type);
            }
        }

        @Override
        public void visitMethodInsn(
                int opcode, String in, String called, String descriptor, boolean ofInterface) {
            boolean ofUser = classes.isWatched(in);
            boolean isTold =
                    ofUser
                            ? opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE
                            : isTold(in, called);
            if (!isTold || called.equals("<init>")) {
                super.visitMethodInsn(opcode, in, called, descriptor, ofInterface);
                return;
            }
            if (!ofUser) {
                point();
            }
            Type[] arguments = Type.getArgumentTypes(descriptor);
            if (opcode == Opcodes.INVOKESTATIC) {
                super.visitLdcInsn(called);
                where();
                call("calls", "(" + TEXT + TEXT + ")V");
            } else {
                int at = free;
                for (int i = arguments.length - 1; i >= 0; i--) {
                    super.visitVarInsn(arguments[i].getOpcode(Opcodes.ISTORE), at);
                    at += arguments[i].getSize();
                }
                super.visitInsn(Opcodes.DUP);
                super.visitLdcInsn(called);
                where();
                call("calls", "(" + OBJECT + TEXT + TEXT + ")V");
                for (Type argument : arguments) {
                    at -= argument.getSize();
                    super.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), at);
                }
            }
            super.visitMethodInsn(opcode, in, called, descriptor, ofInterface);
            call("returned", "()V");
            Type result = Type.getReturnType(descriptor);
            if (result.getSort() != Type.VOID) {
                saw(result);
            }
        }

        /// Whether a call of a library may concern other threads.
        private static boolean isTold(String in, String called) {
            if (in.equals("java/lang/Object")) {
                return called.equals("wait");
            }
            return in.startsWith("java/lang/Thread")
                    ? THREAD_METHODS.matcher(called).matches()
                    : !in.startsWith("[") && !SILENT.matcher(in).matches();
        }
    }

    private static final Type[] ELEMENTS = {
        Type.INT_TYPE,
        Type.LONG_TYPE,
        Type.FLOAT_TYPE,
        Type.DOUBLE_TYPE,
        Type.getObjectType("java/lang/Object"),
        Type.BYTE_TYPE,
        Type.CHAR_TYPE,
        Type.SHORT_TYPE
    };
}
