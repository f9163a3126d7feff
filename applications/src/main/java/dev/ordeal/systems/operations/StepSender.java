package dev.ordeal.systems.operations;

import dev.ordeal.checker.FlowErrors;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.systems.http.HttpSession;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Sends the request of a step, once or twice, with the cookies of a session, and reads the responses.
///
/// @param timeout for each request
/// @param isLogin whether the steps are those of a log-in or of `setup`: they cannot expire, and what they keep is secret
record StepSender(
        HttpSession http, Sessions sessions, Session session, Duration timeout, boolean isLogin) {
    /// Returns a reply for each copy that was sent.
    List<Reply> send(Flow.Step step, Variables variables, Twice.Copy copy) {
        HttpSession.Request plain = step.call().request(variables);
        HttpSession.Request request =
                sessions.rules.sendsCookies() ? session.cookies.addTo(plain) : plain;
        Supplier<Reply> pending = begin(http, step, request);
        if (sessions.log != null) {
            Reply reply = pending.get();
            sessions.log.add(
                    step,
                    request,
                    reply,
                    name -> isLogin || sessions.rules.sessionValues().contains(name));
            return List.of(reply);
        }
        if (copy == Twice.Copy.AT_ONCE) {
            try (HttpSession other = http.another()) {
                Supplier<Reply> second = begin(other, step, request);
                return List.of(pending.get(), second.get());
            }
        }
        Reply first = pending.get();
        boolean repeats =
                copy == Twice.Copy.AFTERWARDS
                        || (copy == Twice.Copy.IF_UNANSWERED && first.isUnanswered());
        return repeats ? List.of(first, begin(http, step, request).get()) : List.of(first);
    }

    /// Writes a request. The supplier waits for its response.
    private Supplier<Reply> begin(
            HttpSession connection, Flow.Step step, HttpSession.Request request) {
        if (Thread.currentThread().isInterrupted()) {
            return () -> Reply.of(new ConnectException("the client is closed"));
        }
        try {
            HttpSession.Pending pending = connection.begin(request, deadline());
            return () -> await(pending, step, request);
        } catch (IOException e) {
            return () -> Reply.of(e);
        }
    }

    private Reply await(HttpSession.Pending pending, Flow.Step step, HttpSession.Request request) {
        try {
            HttpSession.Response response = pending.response(deadline());
            session.cookies.store(request, response);
            return read(step, response);
        } catch (IOException e) {
            return Reply.of(e);
        }
    }

    private long deadline() {
        return System.nanoTime() + timeout.toNanos();
    }

    private Reply read(Flow.Step step, HttpSession.Response response) {
        Statuses statuses = step.call().statuses();
        if (!isLogin
                && sessions.rules.expired().stream()
                        .anyMatch(
                                rule -> rule.matches(response) && !statuses.listsAsAnswer(rule))) {
            return new Reply(
                    new Completion.Failed(FlowErrors.SESSION_REJECTED + quoted(response)),
                    ErrorKind.ofStatus(response.status()),
                    response,
                    Map.of(),
                    true);
        }
        Completion outcome = step.call().outcome(response, this::quoted);
        Map<String, Object> kept = new LinkedHashMap<>();
        if (outcome instanceof Completion.Ok && !statuses.meansAbsent(response)) {
            for (var keep : step.keep().entrySet()) {
                Optional<Object> value = keep.getValue().from(response, session.cookies);
                if (value.isPresent()) {
                    kept.put(keep.getKey(), value.get());
                } else {
                    outcome =
                            new Completion.Unknown(
                                    "cannot keep %s: no %s in %s"
                                            .formatted(
                                                    keep.getKey(),
                                                    keep.getValue().description(),
                                                    quoted(response)));
                }
            }
        }
        Object result = kept.remove(Flow.RESULT);
        if (result != null && outcome instanceof Completion.Ok) {
            outcome = Completion.saw(result);
        }
        return new Reply(outcome, step.call().errorKind(response), response, kept, false);
    }

    /// Errors go into the history, and the response to a successful log-in has a secret.
    private String quoted(HttpSession.Response response) {
        return HttpCall.quoted(
                response.status(),
                isLogin && response.status() < 400
                        ? ""
                        : sessions.setup.masked(session.masked(response.body())));
    }
}
