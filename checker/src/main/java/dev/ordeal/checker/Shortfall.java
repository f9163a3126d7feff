package dev.ordeal.checker;

import java.util.List;

/// Why a run proves nothing.
///
/// @param reasons empty if it tested enough
/// @param isOnlySilence whether its only problem is that the clients got too few answers
record Shortfall(List<String> reasons, List<String> warnings, boolean isOnlySilence) {}
