package dev.ordeal.virtual.kernel.places;

import com.github.icedland.iced.x86.FlowControl;
import com.github.icedland.iced.x86.Mnemonic;
import com.github.icedland.iced.x86.OpKind;
import com.github.icedland.iced.x86.dec.ByteArrayCodeReader;
import com.github.icedland.iced.x86.dec.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Decodes x86-64 with the library iced. It is [loaded apart][Disassembler#load], so it can use only the public types of its package.
public final class X86Disassembler implements Disassembler {
    private final com.github.icedland.iced.x86.Instruction decoded =
            new com.github.icedland.iced.x86.Instruction();

    public X86Disassembler() {}

    @Override
    public List<Instruction> decode(ByteBuffer section, int from, int size, long address) {
        byte[] code = new byte[size];
        section.get(from, code);
        ByteArrayCodeReader reader = new ByteArrayCodeReader(code);
        Decoder decoder = new Decoder(Long.SIZE, reader, address);
        List<Instruction> instructions = new ArrayList<>();
        while (reader.canReadByte()) {
            decoder.decode(decoded);
            if (decoded.isInvalid()) {
                return List.of();
            }
            long target =
                    decoded.isIPRelativeMemoryOperand()
                            ? decoded.ipRelativeMemoryAddress()
                            : decoded.getNearBranchTarget();
            instructions.add(
                    new Instruction(
                            decoded.getIP(),
                            decoded.getLength(),
                            classify(),
                            target,
                            decoded.getMnemonic()));
        }
        return List.copyOf(instructions);
    }

    private Kind classify() {
        boolean isAtFixedAddress = decoded.isIPRelativeMemoryOperand();
        return switch (decoded.getFlowControl()) {
            case FlowControl.CALL -> decoded.isCallNear() ? Kind.CALL : Kind.EXIT;
            case FlowControl.INDIRECT_CALL -> isAtFixedAddress ? Kind.CALL_VIA_SLOT : Kind.CALL;
            case FlowControl.INDIRECT_BRANCH -> isAtFixedAddress ? Kind.JUMP_VIA_SLOT : Kind.OTHER;
            case FlowControl.CONDITIONAL_BRANCH, FlowControl.UNCONDITIONAL_BRANCH -> Kind.OTHER;
            case FlowControl.NEXT -> classifyAccess(isAtFixedAddress);
            default -> Kind.EXIT;
        };
    }

    private Kind classifyAccess(boolean isAtFixedAddress) {
        if (decoded.getOp0Kind() != OpKind.MEMORY) {
            return Kind.OTHER;
        }
        if (decoded.getLockPrefix() || decoded.getMnemonic() == Mnemonic.XCHG) {
            return Kind.ATOMIC;
        }
        return isAtFixedAddress && decoded.getMnemonic() == Mnemonic.MOV ? Kind.STORE : Kind.OTHER;
    }
}
