package dev.ordeal.descriptions.operations;

import org.jspecify.annotations.Nullable;

/// An entry of `operations`.
///
/// @param call null: the client program carries it out
/// @param ifAbsent for a `cas` that expects no value; null: the same call
/// @param service whose nodes have it; empty: all with a client port
/// @param isBuiltIn whether a claimed workload has it, so that its answers have a meaning
/// @param hasResult whether the description says where the answer has its result
/// @param drawsUuid whether it uses `{uuid}`, and the description has no value of its own with that name
public record DescribedOperation(
        @Nullable Call call,
        @Nullable Call ifAbsent,
        String service,
        boolean isBuiltIn,
        boolean hasResult,
        boolean drawsUuid) {
    public DescribedOperation(
            @Nullable Call call,
            @Nullable Call ifAbsent,
            String service,
            boolean isBuiltIn,
            boolean hasResult) {
        this(call, ifAbsent, service, isBuiltIn, hasResult, false);
    }
}
