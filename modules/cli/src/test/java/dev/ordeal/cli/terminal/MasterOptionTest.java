package dev.ordeal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.campaign.Threads;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

final class MasterOptionTest {
    @Command(name = "work")
    static final class Work {
        @Mixin MasterOption master;
    }

    private static MasterOption parsed(String... arguments) {
        return CommandLine.populateCommand(new Work(), arguments).master;
    }

    @Test
    void theThreadsOfThisProcessDoTheWork() throws InterruptedException {
        MasterOption master = parsed();
        assertThat(master.isGiven()).isFalse();
        assertThat(master.answerElsewhere()).isEmpty();
        assertThat(master.campaign()).isInstanceOf(Threads.class);
    }
}
