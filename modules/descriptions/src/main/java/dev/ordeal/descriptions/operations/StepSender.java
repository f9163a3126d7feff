package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.ResponseLog;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends the request of a step, once or twice, with the cookies of a session. It sends the [Following] requests too, and reads the responses.
///
/// @param timeout for each request
/// @param isLogin whether the steps are those of a log-in or of `setup`: they cannot expire, and what they keep is secret
record StepSender(
        HttpSession http,
        OwnServices services,
        Sessions sessions,
        Session session,
        Duration timeout,
        boolean isLogin,
        ResponseLog log) {
    private static final List<Integer> REDIRECTS = List.of(301, 302, 303, 307, 308);

    /// One copy of a step.
    ///
    /// @param number as in [Responses.Response#step]
    private record Sending(Flow.Step step, int number, int copy) {}

    /// Returns a reply for each copy that was sent.
    ///
    /// @param number of the step, from 1, or [Responses#LOGIN]
    List<Reply> send(Flow.Step step, int number, Variables variables, Twice.Copy copy) {
        List<Reply> copies;
        try {
            copies =
                    send(
                            new Sending(step.withPointers(variables), number, 1),
                            firstHop(step.call(), variables),
                            variables,
                            copy);
        } catch (ConnectException e) {
            var _ = log.sent(number, 1);
            copies = List.of(Reply.of(e));
        }
        Reply deciding = Reply.deciding(copies);
        deciding.decide(log);
        if (step.call().cannotRead(deciding)) {
            log.noteUnreadable();
        }
        return copies;
    }

    private Hop firstHop(HttpCall call, Variables variables) throws ConnectException {
        HttpSession.Request request = call.request(variables);
        OwnServices.Server own = new OwnServices.Server(http.server(), true);
        return call.hasKeptUrl()
                ? new Hop(request.at("/"), own).to(request.path(), services)
                : new Hop(request, own);
    }

    private List<Reply> send(Sending sending, Hop plain, Variables variables, Twice.Copy copy) {
        HttpCall call = sending.step.call();
        Pages pages = call.following().pages();
        Polling polling = call.following().polling();
        if (pages == null && polling == null) {
            return sendCopies(
                    sending, withCookies(plain), sessions.log == null ? copy : Twice.Copy.NONE);
        }
        Function<Hop, Reply> fetch = hop -> begin(http, sending, withCookies(hop)).get();
        Supplier<Reply> attempt =
                () ->
                        pages == null
                                ? fetch.apply(plain)
                                : new PageReader(call, pages, services, fetch, log).read(plain);
        return List.of(
                polling == null
                        ? attempt.get()
                        : polling.poll(attempt, call.statuses(), variables));
    }

    private List<Reply> sendCopies(Sending original, Outgoing request, Twice.Copy copy) {
        Sending second = new Sending(original.step, original.number, 2);
        Supplier<Reply> pending = begin(http, original, request);
        if (copy == Twice.Copy.AT_ONCE) {
            try (HttpSession other = http.another()) {
                Supplier<Reply> concurrent = begin(other, second, request);
                return List.of(pending.get(), concurrent.get());
            }
        }
        Reply first = pending.get();
        boolean repeats =
                copy == Twice.Copy.AFTERWARDS
                        || (copy == Twice.Copy.IF_UNANSWERED && first.isUnanswered());
        return repeats ? List.of(first, begin(http, second, request).get()) : List.of(first);
    }

    /// @param request that of the hop, with the cookies of the moment. Both copies of a step have the same
    private record Outgoing(Hop hop, HttpSession.Request request) {}

    private Outgoing withCookies(Hop hop) {
        return new Outgoing(
                hop,
                sessions.rules.sendsCookies() && hop.server().isSameService()
                        ? session.cookies.addTo(hop.request())
                        : hop.request());
    }

    /// Writes a request. The supplier waits for its response, and follows the redirects.
    private Supplier<Reply> begin(HttpSession own, Sending sending, Outgoing outgoing) {
        Supplier<Reply> pending = beginOne(own, sending, outgoing);
        return () -> followRedirects(own, sending, outgoing.hop, pending.get());
    }

    private Supplier<Reply> beginOne(HttpSession own, Sending sending, Outgoing outgoing) {
        Endpoint server = outgoing.hop.server().endpoint();
        boolean isElsewhere = !server.equals(own.server());
        HttpSession connection = isElsewhere ? new HttpSession(server) : own;
        Supplier<Reply> pending = write(connection, sending, outgoing);
        return () -> {
            Reply reply = pending.get();
            if (isElsewhere) {
                connection.close();
            }
            registerSecrets(outgoing.request, reply);
            if (sessions.log != null) {
                sessions.log.add(sending.step, outgoing.request, reply);
            }
            return reply;
        };
    }

    /// Other operations keep the ids of what they create, which look as random as a token does.
    private void registerSecrets(HttpSession.Request request, Reply reply) {
        request.addTo(sessions.secrets);
        HttpSession.Response response = reply.response();
        if (response != null) {
            response.addTo(sessions.secrets);
        }
        reply.kept()
                .forEach((name, value) -> {
                    if (!(value instanceof String text)) {
                        return;
                    }
                    if (isLogin || sessions.rules.sessionValues().contains(name)) {
                        sessions.secrets.addKept(name, text);
                    } else {
                        sessions.secrets.addVariable(name, text);
                    }
                });
    }

    private Supplier<Reply> write(HttpSession connection, Sending sending, Outgoing outgoing) {
        int entry = log.sent(sending.number, sending.copy);
        if (Thread.currentThread().isInterrupted()) {
            return () -> Reply.of(new ConnectException("the client is closed"));
        }
        try {
            HttpSession.Pending pending = connection.begin(outgoing.request, deadline());
            return () -> await(pending, entry, sending.step, outgoing);
        } catch (IOException e) {
            return () -> Reply.of(e);
        }
    }

    private Reply await(HttpSession.Pending pending, int entry, Flow.Step step, Outgoing outgoing) {
        try {
            HttpSession.Response response = pending.response(deadline());
            log.received(entry, response.status());
            if (outgoing.hop.server().isSameService()) {
                session.cookies.store(outgoing.request, response);
            }
            return read(step, response);
        } catch (IOException e) {
            return Reply.of(e);
        }
    }

    private long deadline() {
        return System.nanoTime() + timeout.toNanos();
    }

    /// A redirect that the description lists is an answer.
    private static boolean isFollowed(HttpCall call, Reply reply) {
        HttpSession.Response response = reply.response();
        return call.following().redirects() > 0
                && response != null
                && REDIRECTS.contains(response.status())
                && response.headers().containsKey("Location")
                && call.statuses().of(response).isEmpty()
                && !reply.isExpired();
    }

    private Reply followRedirects(HttpSession own, Sending sending, Hop start, Reply first) {
        HttpCall call = sending.step.call();
        Hop hop = start;
        Reply reply = first;
        int followed = 0;
        Optional<Handover> handover = Optional.empty();
        while (isFollowed(call, reply)) {
            HttpSession.Response response = Objects.requireNonNull(reply.response());
            if (followed++ == call.following().redirects()) {
                return reply.unknown(
                        "HTTP %s after %s redirects".formatted(response.status(), followed - 1));
            }
            Hop earlier = hop;
            try {
                hop = hop.redirected(response, services);
            } catch (ConnectException e) {
                return reply.unknown(
                        "HTTP %s redirects to a request that was %s"
                                .formatted(response.status(), e.getMessage()));
            }
            boolean isOtherRequest =
                    !hop.request().method().equals(earlier.request().method())
                            || (response.status() == Hop.SEE_OTHER && sending.step.changes());
            if (isOtherRequest && handover.isEmpty()) {
                handover = Optional.of(new Handover(reply, hop.isSamePathElsewhere(earlier)));
            }
            reply = beginOne(own, sending, withCookies(hop)).get();
        }
        return followed == 0 ? reply : judgeRedirected(sending.step, reply, handover.orElse(null));
    }

    /// The redirect after which a GET has replaced the request of a step.
    ///
    /// @param isToSamePathElsewhere whether it led to the same path on another server. A follower answers so if it has passed the request
    /// on to its leader, and also if it leaves that to the client
    private record Handover(Reply redirect, boolean isToSamePathElsewhere) {}

    /// Makes the last reply unknown if it does not show what became of the step's own request.
    private Reply judgeRedirected(Flow.Step step, Reply reply, @Nullable Handover handover) {
        if (handover != null && handover.isToSamePathElsewhere) {
            return handover.redirect.unknown(
                    "HTTP %1$s redirects to another node, and does not say whether the request was done: add  ok: [%1$s]  or  fail: [%1$s]"
                            .formatted(handover.redirect.status()));
        }
        boolean isAboutTheRequest =
                handover == null
                        ? reply.response() != null
                        : reply.status() / 100 == 2 && !reply.isExpired();
        boolean isDone =
                reply.outcome() instanceof Completion.Ok
                        && !reply.isAbsentBy(step.call().statuses());
        if (!step.changes() || isAboutTheRequest || isDone) {
            return reply;
        }
        if (reply.isExpired()) {
            // The next operation logs in again. This one must not be repeated.
            session.isLoggedIn = false;
        }
        return reply.unknown(reply.summary() + ", after a redirect of the change");
    }

    private Reply read(Flow.Step step, HttpSession.Response response) {
        Statuses statuses = step.call().statuses();
        if (!isLogin
                && sessions.rules.expired().stream()
                        .anyMatch(
                                rule -> rule.matches(response) && !statuses.listsAsAnswer(rule))) {
            return new Reply(
                    new Completion.Failed("the session is not accepted: " + quoted(response)),
                    ErrorKind.ofStatus(response.status()),
                    response,
                    Map.of(),
                    true,
                    "");
        }
        Reply reply = step.call().reply(response, this::quoted);
        Completion outcome = reply.outcome();
        Map<String, Object> kept = new LinkedHashMap<>();
        if (outcome instanceof Completion.Ok && !step.call().meansAbsent(response)) {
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
        return new Reply(outcome, reply.errorKind(), response, kept, false, reply.nextPage());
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
