package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The laboratory tells a night which commands search its boards.
@Tag("landing")
final class BoardCampaignTest {
    private static Campaign campaign(Campaign.Kind kind, String subject) {
        return new Campaign("bugs", kind, 1, 1, List.of(subject), Map.of());
    }

    @Test
    void aPlantedBugIsSearchedForAgainOnItsCluster() {
        assertThat(campaign(Campaign.Kind.SCOREBOARD, "sim").ofBug("local-read"))
                .containsExactly("planted-bugs", "--cluster", "sim", "--bugs", "local-read");
    }

    @Test
    void aRealBugIsSearchedForAgainByItsRow() {
        assertThat(campaign(Campaign.Kind.BOARD, "all").ofBug("some-row"))
                .containsExactly("real-bugs", "--rows", "some-row");
    }

    @Test
    void anUnknownRowIsRefusedBeforeTheNightBegins(@TempDir Path results) {
        assertThatThrownBy(() ->
                        campaign(Campaign.Kind.BOARD, "nosuch")
                                .requireValid(
                                        VerboseOption.showingLists(Main.commandLine()), results))
                .hasMessageContaining("there is no row");
    }
}
