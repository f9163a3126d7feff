package dev.ordeal.lab.cli.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandResultTest {
    @Test
    void unknownOutcomeIsReportedOnce() {
        Response fromTheNode =
                new Response.Broken("ABORTED", "outcome unknown: n3 no longer leads", false);
        CommandResult result = CommandResult.of(new AdminRequest.RemoveMember("n3"), fromTheNode);
        assertThat(result.outcome()).isEqualTo(CommandResult.Outcome.UNKNOWN);
        assertThat(result.sentence())
                .isEqualTo(
                        "outcome unknown: n3 no longer leads; the request may have taken effect, or may still do so");
        assertThat(result.json().path("reason").asText()).isEqualTo("n3 no longer leads");
    }

    @Test
    void aRequestWithoutTheTokenHadNoEffect() {
        CommandResult result =
                CommandResult.of(
                        new Request.Write("", 0, "x", "1"),
                        new Response.Broken(
                                "UNAUTHENTICATED", "this node requires its token", true));
        assertThat(result.outcome()).isEqualTo(CommandResult.Outcome.FAILED);
        assertThat(result.sentence()).isEqualTo("not done: this node requires its token");
    }

    @Test
    void secondDeclarationReportsTheExistingList() {
        CommandResult result =
                CommandResult.of(
                        new Request.Declare("", 0, "round 1", List.of("Eve")),
                        new Response.Mismatch(null, 7));
        assertThat(result.outcome()).isEqualTo(CommandResult.Outcome.FAILED);
        assertThat(result.sentence()).isEqualTo("not done: round 1 already has a list (index 7)");
    }
}
