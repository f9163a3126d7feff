package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.Variant;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Two requests to overlap after the same preparation, or one request, which is then both `a` and `b`. All have the common key of the check.
///
/// @param purpose [Purpose#RACE] for all races
/// @param name as the check calls the pair. Several pairings may have the same one, with other users or another preparation
/// @param detail tells it from the others with its name and variant; often empty
/// @param sequel sent after the pair, just before the reads
record Pairing(
        Purpose purpose,
        String name,
        String detail,
        List<Request> preparation,
        Request a,
        Request b,
        List<Request> sequel,
        FurtherOrders further) {
    /// What the check needs beside the serial orders of the two requests.
    ///
    /// @param ofJobs only in a confirmation
    /// @param hasWholeFlows whether the two are steps of flows that also run one after the other, since an earlier step has their limit
    /// @param oneWorker the pause that its references and controls have; null unless it tests [Purpose#ALL_WORKERS]
    record FurtherOrders(
            List<JobOrder> ofJobs, boolean hasWholeFlows, @Nullable Disruption oneWorker) {
        static final FurtherOrders NONE = new FurtherOrders(List.of(), false, null);
    }

    /// Runs a job as a whole at another place than the references do.
    ///
    /// @param isOfB whether it is the job of the second request
    /// @param hold before its first call; null for none. Two requests then follow each other at once, and a single one waits for a slow job
    record JobOrder(boolean isOfB, @Nullable Disruption hold) {}

    /// The requests of one serial execution.
    record Sequence(List<Request> requests, List<Request> sequel) {
        Sequence(List<Request> requests) {
            this(requests, List.of());
        }

        /// The check does not care which client has sent a request.
        List<List<Operation>> operations() {
            return Stream.of(requests, sequel)
                    .map(part -> part.stream().map(Request::operation).toList())
                    .toList();
        }
    }

    /// @param fault in words; only the name of the crash of a store needs it
    static Pairing single(
            Purpose purpose, List<Request> preparation, Request request, String fault) {
        String name = nameOf(request);
        return new Pairing(
                purpose,
                SerialCheck.testName(purpose, name, name, fault),
                purpose == Purpose.FAULT || purpose == Purpose.STORE_CRASH ? "after " + name : "",
                preparation,
                request,
                request,
                List.of(),
                FurtherOrders.NONE);
    }

    /// A request with all workers running, against references that have this pause.
    static Pairing withAllWorkers(
            List<Request> preparation, Request request, Disruption oneWorker) {
        Pairing single = single(Purpose.ALL_WORKERS, preparation, request, "");
        return new Pairing(
                single.purpose,
                single.name,
                "",
                preparation,
                request,
                request,
                List.of(),
                new FurtherOrders(List.of(), false, oneWorker));
    }

    static Pairing race(List<Request> preparation, Request a, Request b) {
        return new Pairing(
                Purpose.RACE,
                SerialCheck.pairName(nameOf(a), nameOf(b)),
                "",
                preparation,
                a,
                b,
                List.of(),
                FurtherOrders.NONE);
    }

    private static String nameOf(Request request) {
        return SerialCheck.requestName(
                request.operation().f(), SerialCheck.stepOf(request.operation().argument()));
    }

    Pairing withDetail(String more) {
        return new Pairing(
                purpose, name, (detail + " " + more).strip(), preparation, a, b, sequel, further);
    }

    Pairing followedBy(List<Request> requests) {
        return requests.isEmpty()
                ? this
                : new Pairing(purpose, name, detail, preparation, a, b, requests, further)
                        .withDetail("then " + nameOf(requests.getLast()));
    }

    Pairing withJobOrders(List<JobOrder> orders) {
        return new Pairing(
                purpose,
                name,
                detail,
                preparation,
                a,
                b,
                sequel,
                new FurtherOrders(orders, further.hasWholeFlows, further.oneWorker));
    }

    Pairing withWholeFlows(boolean hasThem) {
        return new Pairing(
                purpose,
                name,
                detail,
                preparation,
                a,
                b,
                sequel,
                new FurtherOrders(further.ofJobs, hasThem, further.oneWorker));
    }

    boolean isRace() {
        return purpose == Purpose.RACE;
    }

    boolean isRetry() {
        return purpose == Purpose.RETRY;
    }

    /// Whether its request is sent while a job is held that something else has started.
    boolean overtakesOtherJob() {
        return purpose == Purpose.WITH_JOB && !further.ofJobs.isEmpty();
    }

    boolean awaitsSlowJob() {
        return !isRace() && further.ofJobs.stream().anyMatch(order -> order.hold == null);
    }

    /// The serial executions that the check compares with.
    List<Sequence> sequences() {
        if (!isRace() && !isRetry()) {
            return List.of(then(), then(a));
        }
        return Stream.concat(
                        Stream.of(then(), then(a), then(b), then(a, b), then(b, a)),
                        further.hasWholeFlows
                                ? Stream.of(wholeFlows(a, b), wholeFlows(b, a))
                                : Stream.empty())
                .toList();
    }

    /// All steps of the second request's flow come after the first request.
    Sequence wholeFlows(Request first, Request second) {
        return new Sequence(SerialCheck.asWholeFlows(preparation, first, second, Pairing::flowOf));
    }

    private static int flowOf(Request request) {
        return SerialCheck.mark(request.operation().argument(), SerialCheck.FLOW);
    }

    Sequence then(Request... requests) {
        return new Sequence(
                Stream.concat(preparation.stream(), Stream.of(requests)).toList(), sequel);
    }

    Variant variant() {
        return isRace()
                ? Variant.ofRace(
                        then(a, b).requests.stream()
                                .map(Request::operation)
                                .map(sent -> new Variant.Sent(sent.f(), sent.argument()))
                                .toList())
                : Variant.NONE;
    }
}
