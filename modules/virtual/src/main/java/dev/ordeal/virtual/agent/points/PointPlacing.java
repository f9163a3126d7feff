package dev.ordeal.virtual.agent.points;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/// Puts [Points] into the classes of a program, before each step that may change what another thread sees, and into each loop.
///
/// It runs in Ordeal's JVM, where this code is compiled already and a class is changed once for all nodes and seeds. A node makes the same
/// calls whether a class is known here or not.
final class PointPlacing {
    private static final int BEGINS_CLASS = 0xcafebabe;
    private static final long MOST_KNOWN_BYTES = 64 << 20;

    private static final Map<ByteBuffer, byte[]> KNOWN = new HashMap<>();
    private static long knownBytes;

    private PointPlacing() {}

    /// The class with points; empty if it stays as it is.
    static synchronized byte[] placed(byte[] bytes) {
        if (knownBytes > MOST_KNOWN_BYTES) {
            KNOWN.clear();
            knownBytes = 0;
        }
        return KNOWN.computeIfAbsent(
                ByteBuffer.wrap(bytes),
                key -> {
                    byte[] placed = place(bytes);
                    knownBytes += bytes.length + placed.length;
                    return placed;
                });
    }

    private static byte[] place(byte[] bytes) {
        try {
            ClassReader reader = new ClassReader(bytes);
            if (reader.readInt(0) != BEGINS_CLASS) {
                return new byte[0];
            }
            ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new InClass(writer), 0);
            return writer.toByteArray();
        } catch (RuntimeException e) {
            return new byte[0]; // A method becomes too long, or the class is newer than ASM.
        }
    }

    private static final class InClass extends ClassVisitor {
        InClass(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String type, String signature, String[] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, type, signature, exceptions);
            // Nobody else knows what is being constructed.
            return name.startsWith("<") ? next : new InMethod(next);
        }
    }

    private static final class InMethod extends MethodVisitor {
        /// Marks the places in the code so far: a jump to one of them closes a loop.
        private static final String PASSED = "passed";

        InMethod(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        private void point() {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, PointsJar.POINTS, "reached", "()V", false);
        }

        @Override
        public void visitLabel(Label label) {
            label.info = PASSED;
            super.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label to) {
            if (PASSED.equals(to.info)) {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, PointsJar.POINTS, "loops", "()V", false);
            }
            super.visitJumpInsn(opcode, to);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String type) {
            if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
                point();
            }
            super.visitFieldInsn(opcode, owner, name, type);
        }

        /// Arrays of bytes and characters are filled in the busiest loops, and seldom shared.
        @Override
        public void visitInsn(int opcode) {
            boolean stores = opcode >= Opcodes.IASTORE && opcode <= Opcodes.AASTORE;
            if (stores || opcode == Opcodes.MONITORENTER) {
                point();
            }
            super.visitInsn(opcode);
        }

        /// Any object may take a lock in its methods, but for texts, numbers and buffers.
        @Override
        public void visitMethodInsn(
                int opcode, String owner, String name, String type, boolean isInterface) {
            boolean ofObject = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
            if (ofObject && !owner.startsWith("java/lang/") && !owner.startsWith("java/nio/")) {
                point();
            }
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }
    }
}
