package dev.ordeal.virtual.kernel.places;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SymbolNamesTest {
    @ParameterizedTest
    @CsvSource({
        "new_id, new_id",
        "append.constprop.0, append",
        "pthread_cond_wait@@GLIBC_2.3.2, pthread_cond_wait",
        "_ZL6appendPKci, append",
        "_ZNK4raft3Log4lastEv, raft::Log::last",
        "_ZNSt5mutex6unlockEv, std::mutex::unlock",
        "_ZN5store3Log6append17h0123456789abcdefE.llvm.42, store::Log::append",
        "_ZN42_$LT$store..Log$u20$as$u20$store..Sync$GT$4sync17h0123456789abcdefE, <store::Log as store::Sync>::sync",
        "_RNvNtCs1a2B3c_5store3log6append, store::log::append"
    })
    void aNameHasNothingThatChangesWithTheBuild(String symbol, String name) {
        assertThat(SymbolNames.demangle(symbol)).isEqualTo(name);
    }
}
