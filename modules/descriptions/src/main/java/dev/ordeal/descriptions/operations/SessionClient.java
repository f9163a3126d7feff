package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.Result;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.ResponseLog;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Carries out the requests of one process within its client's session, and stores what they keep.
final class SessionClient {
    private final Sessions sessions;
    private final Session session;
    private final long process;
    private final HttpSession http;
    private final OwnServices services;
    private int flowsWithoutValue;

    SessionClient(Sessions sessions, long process, HttpSession http, OwnServices services) {
        this(sessions, sessions.of(process), process, http, services);
    }

    private SessionClient(
            Sessions sessions,
            Session session,
            long process,
            HttpSession http,
            OwnServices services) {
        this.sessions = sessions;
        this.session = session;
        this.process = process;
        this.http = http;
        this.services = services;
    }

    /// This client, in the session of the user whose operation it is.
    SessionClient forUserOf(Operation operation) {
        Session user = sessions.of(operation, session);
        return user.equals(session)
                ? this
                : new SessionClient(sessions, user, process, http, services);
    }

    /// Logs in if the call needs that, and adds all kept values to the variables. Returns why the call cannot be sent.
    Optional<String> prepare(
            Operation operation,
            Call call,
            Variables variables,
            Duration timeout,
            ResponseLog log) {
        Set<String> needed = call.variables();
        boolean needsLogin =
                call instanceof SqlCall sql
                        ? !Collections.disjoint(
                                Variables.namesIn(String.join(" ", sql.statements())),
                                sessions.rules.sessionValues())
                        : !variables.areOfSetup();
        Optional<String> failure = needsLogin ? login(timeout, log).ensure() : Optional.empty();
        variables.put(Variables.CLIENT, session.client);
        if (needed.contains(Variables.REQUEST_NUMBER)) {
            variables.put(Variables.CLIENT, sessions.firstClientId + session.client);
            if (!variables.isOfCopy) {
                variables.put(Variables.REQUEST_NUMBER, session.requestNumber.incrementAndGet());
                session.sentVersion = variables.get(Variables.VERSION);
            }
        }
        sessions.addValues(operation, variables);
        session.values.forEach(variables::put);
        if (sessions.log != null && call instanceof SqlCall statements) {
            sessions.log.add(statements, variables);
        }
        return failure.or(() ->
                needed.stream()
                        .filter(name -> !variables.knows(name))
                        .findFirst()
                        .map("not sent: no earlier operation has kept {%s}"::formatted));
    }

    /// Gives a copy of the latest request the values that this had.
    ///
    /// @param number the first number that its operation could take
    void prepareCopy(Call call, long number, Variables variables) {
        variables.isOfCopy = true;
        // A compare-and-set by version has read its key first, which may have taken a number.
        boolean hasRead = call.variables().contains(Variables.VERSION);
        variables.put(Variables.REQUEST_NUMBER, hasRead ? session.requestNumber.get() : number);
        if (hasRead) {
            variables.put(Variables.VERSION, session.sentVersion);
        }
    }

    private Login login(Duration timeout, ResponseLog log) {
        return new Login(
                new StepSender(
                        http,
                        services,
                        sessions,
                        session,
                        timeout.multipliedBy(Login.TIMEOUTS),
                        true,
                        log));
    }

    /// @param isBuiltIn whether a workload expects the plain result, without the kept values
    Completion run(
            Operation operation,
            boolean isBuiltIn,
            Flow flow,
            Variables variables,
            Duration timeout,
            ResponseLog log) {
        if (variables.areOfSetup()) {
            return new Login(
                            new StepSender(
                                    http, services, sessions, sessions.setup, timeout, true, log))
                    .setUp(flow, variables)
                    .<Completion>map(Completion.Failed::new)
                    .orElse(Completion.done());
        }
        FlowRun run =
                new FlowRun(
                        flow,
                        variables,
                        new StepSender(http, services, sessions, session, timeout, false, log),
                        login(timeout, log),
                        random(operation));
        Completion outcome = run.run();
        sessions.keepForLaterSteps(operation, run.kept);
        boolean isInterrupted =
                !(outcome instanceof Completion.Ok) && (run.hasChanged || !run.kept.isEmpty());
        if (run.hasRepeated || isInterrupted) {
            report(operation, run);
        }
        // The runner repeats an operation of the start until it is done or refused.
        boolean isFinal =
                outcome instanceof Completion.Unknown
                        ? run.wasRefusedHalfway
                        : !(outcome instanceof Completion.Failed);
        if (isFinal && sessions.rules.starts().contains(operation.f())) {
            sessions.keepFor(operation.requiredKey(), run.kept);
        }
        if (isBuiltIn || run.kept.isEmpty() || !(outcome instanceof Completion.Ok ok)) {
            return outcome;
        }

        Map<String, @Nullable Object> values = new LinkedHashMap<>(run.kept);
        if (flow.selectsResult() && ok.seen() instanceof Result.Value(var result)) {
            values.put(Flow.RESULT, result);
        }
        return Completion.saw(values);
    }

    /// Seeded by the operation's unique value, so that a shrunk plan repeats the same requests as the whole one.
    private SplittableRandom random(Operation operation) {
        Object argument = operation.argument();
        boolean hasValue = argument != null && !(argument instanceof Number);
        return new SplittableRandom(
                (operation.key()
                                + " "
                                + (hasValue ? argument : process + " " + flowsWithoutValue++))
                        .hashCode());
    }

    private void report(Operation operation, FlowRun run) {
        Map<String, @Nullable Object> event = new LinkedHashMap<>();
        event.put("process", process);
        event.put("operation", operation.f());
        event.put("key", operation.key());
        event.put("kept", run.kept);
        event.put("requests", run.requests);
        sessions.onFlow.accept(event);
    }
}
