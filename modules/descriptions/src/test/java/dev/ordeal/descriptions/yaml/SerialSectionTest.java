package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialCheck.Request;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.OwnLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SerialSectionTest {
    private static final String APPLICATION =
            """
            name: shop
            services:
              api: {start: [api], ports: {client: 80}}
            operations:
              buy: {steps: [{http: GET /form}, {http: "POST /orders/{key}"}]}
              cancel: {http: "DELETE /orders/{key}"}
              orders: {at: end, http: "GET /orders/{key}"}
            """;

    @TempDir private Path directory;

    private Optional<SerialCheck> read(String lines) throws IOException {
        Description description =
                Description.read(
                        Files.writeString(directory.resolve("ordeal.yaml"), APPLICATION + lines));
        OwnLoad load = Objects.requireNonNull(description.load.ownLoads.get(OwnLoad.OPERATIONS));
        return description.checks.addTo(OwnLoad.OPERATIONS, load).checks().serialCheck();
    }

    @Test
    void itIsOffUnlessTheDescriptionTurnsItOn() throws IOException {
        assertThat(read("checks: {serial: [python3, check.py]}")).isEmpty();
        assertThat(read("serial: false")).isEmpty();
    }

    @Test
    void eachStepOfAFlowIsARequest() throws IOException {
        assertThat(read("serial: true").orElseThrow().requests())
                .containsExactly(
                        new Request("buy", 1, Request.Kind.READ),
                        new Request("buy", 2, Request.Kind.CHANGE),
                        new Request("cancel", 0, Request.Kind.DELETE),
                        new Request("orders", 0, Request.Kind.READ));
    }

    @Test
    void aPairIsAcceptedInEitherOrder() throws IOException {
        SerialCheck check =
                read("serial: {accept: {cancel+buy#2: orders/*/seat, interrupted cancel: [orders]}, without: buy}")
                        .orElseThrow();

        assertThat(check.accepted())
                .isEqualTo(
                        Map.of(
                                "buy#2 + cancel",
                                List.of("orders/*/seat"),
                                "interrupted cancel",
                                List.of("orders")));
        assertThat(check.requests()).map(Request::name).containsExactly("cancel", "orders");
    }

    @Test
    void aRaceOfARequestWithItselfIsAcceptedInOneVariant() throws IOException {
        assertThat(
                        read("serial: {accept: {buy#2+buy#2 (at the limit): answers}}")
                                .orElseThrow()
                                .accepted())
                .containsOnlyKeys("buy#2 + buy#2 (at the limit)");
    }

    @Test
    void oneLineAcceptsAllServerErrorsAndEachTestOfOneRequestHasALine() throws IOException {
        assertThat(
                        read("serial: {accept: {all: server errors, repeated cancel: orders, cancel + background job: orders@2/seat, cancel + orders: orders}}")
                                .orElseThrow()
                                .accepted())
                .containsOnlyKeys(
                        "all", "repeated cancel", "cancel + background job", "cancel + orders");
    }

    @Test
    void missingEffectsAreAcceptedByTheirRoute() throws IOException {
        assertThat(
                        read("serial: {accept: {interrupted cancel: missing outside/mails}}\noutside: {mail.example: {mails: {http: POST /mails}}}")
                                .orElseThrow()
                                .accepted())
                .containsEntry("interrupted cancel", List.of("missing outside/mails"));
    }

    @Test
    void aStubThatOnlyReadsIsNotCompared() throws IOException {
        assertThat(
                        read("serial: true\noutside: {pay.example: {rates: {http: GET /rates}, charges: {http: POST /charges}}}")
                                .orElseThrow()
                                .stubs())
                .containsExactly("charges");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {rows: true}                  | add  database: {service: NAME}
                    {ignore: [/seat]}             | must begin with the name of an operation
                    {accept: {buy + buy: orders}} | choose from buy#1, buy#2, cancel
                    {without: [sell]}             | the load has no operation "sell"
                    {ignored: [orders]}           | write ignore
                    """)
    void aMistakeIsNamed(String serial, String message) {
        assertThatThrownBy(() -> read("serial: " + serial))
                .isInstanceOf(InvalidSystemException.class)
                .hasMessageContaining(message);
    }
}
