package dev.ordeal.virtual.agent.points;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Puts [Points] into the classes of a program, before each step that may change what another thread sees, and into each loop. The JDK's classes get none.
public final class PointPlacing implements ClassFileTransformer {
    private final Class<?> points;

    /// @param points the class [Points] that the program sees
    public PointPlacing(Class<?> points) {
        this.points = points;
    }

    @Override
    public byte @Nullable [] transform(
            Module module,
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            ProtectionDomain domain,
            byte[] bytes) {
        boolean ofJdk = module.isNamed() && module.getName().startsWith("jdk.");
        if (loader == null || ofJdk || !seesPoints(loader)) {
            return null;
        }
        // If this throws, as for a method that becomes too long, the JVM takes the class as it is.
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new InClass(writer, Type.getInternalName(points)), 0);
        return writer.toByteArray();
    }

    /// Some loaders hide the class path from their classes.
    private boolean seesPoints(ClassLoader loader) {
        if (loader.equals(ClassLoader.getPlatformClassLoader())) {
            return false;
        }
        try {
            return Class.forName(points.getName(), false, loader).equals(points);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static final class InClass extends ClassVisitor {
        private final String points;

        InClass(ClassVisitor next, String points) {
            super(Opcodes.ASM9, next);
            this.points = points;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String type, String signature, String[] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, type, signature, exceptions);
            // Nobody else knows what is being constructed.
            return name.startsWith("<") ? next : new InMethod(next, points);
        }
    }

    private static final class InMethod extends MethodVisitor {
        private final String points;

        /// The places in the code so far: a jump to one of them closes a loop.
        private final Set<Label> passed = new HashSet<>();

        InMethod(MethodVisitor next, String points) {
            super(Opcodes.ASM9, next);
            this.points = points;
        }

        private void point() {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, points, "reached", "()V", false);
        }

        @Override
        public void visitLabel(Label label) {
            passed.add(label);
            super.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label to) {
            if (passed.contains(to)) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, points, "loops", "()V", false);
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
