package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.nemesis.client.Completion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// One execution of a [Flow]. It is done if every step is. It is refused or has failed only if no step changed anything; a flow that stops
/// halfway is unknown.
final class FlowRun {
    private final Flow flow;
    private final Variables variables;
    private final StepSender sender;
    private final Login login;
    private final RandomGenerator random;

    /// Without the values of the session, which stay out of the history.
    final Map<String, Object> kept = new LinkedHashMap<>();

    /// For the history.
    final List<Map<String, Object>> requests = new ArrayList<>();

    boolean hasRepeated;
    boolean wasRefusedHalfway;
    boolean hasChanged;
    private boolean hasLoggedInAgain;

    FlowRun(
            Flow flow,
            Variables variables,
            StepSender sender,
            Login login,
            RandomGenerator random) {
        this.flow = flow;
        this.variables = variables;
        this.sender = sender;
        this.login = login;
        this.random = random;
    }

    /// The result is that of the step with `result`, or else of the last one.
    Completion run() {
        Completion result = Completion.done();
        int index = 0;
        while (index < flow.steps().size()) {
            Flow.Step step = flow.steps().get(index);
            Reply reply = send(step, index);
            if (reply.isExpired() && !hasLoggedInAgain) {
                Optional<String> failure = logInAgain();
                if (failure.isPresent()) {
                    return stopped(index, new Completion.Failed(failure.get()), failure.get());
                }
                // What earlier steps have read, such as a CSRF token, may belong to the old
                // session.
                while (index > 0 && !flow.steps().get(index - 1).changes()) {
                    index--;
                }
                continue;
            }
            keep(reply);
            if (!(reply.outcome() instanceof Completion.Ok)) {
                if (flow.steps().size() > 1) {
                    sender.log().failedWith(reply.errorKindInFlow());
                }
                return stopped(index, reply.outcome(), reply.summary());
            }
            HttpSession.Response response = Objects.requireNonNull(reply.response());
            if (step.call().meansAbsent(response)) {
                return reply.outcome();
            }
            step.call().readVersion(response, variables);
            hasChanged |= step.changes();
            if (step.selectsResult() || !flow.selectsResult()) {
                result = reply.outcome();
            }
            index++;
        }
        return result;
    }

    private Reply send(Flow.Step step, int index) {
        List<Reply> copies = sender.send(step, index + 1, variables, step.twice().draw(random));
        hasRepeated |= copies.size() > 1;
        for (int i = 0; i < copies.size(); i++) {
            Reply copy = copies.get(i);
            Map<String, Object> request = new LinkedHashMap<>();
            request.put("step", index + 1);
            request.put("copy", i + 1);
            request.put("request", step.call().title());
            request.put("outcome", copy.word());
            request.put("status", copy.status());
            request.put("kept", withoutSecrets(copy.kept()));
            requests.add(request);
        }
        return Reply.deciding(copies);
    }

    private Optional<String> logInAgain() {
        hasLoggedInAgain = true;
        hasRepeated = true;
        sender.session().isLoggedIn = false;
        Optional<String> failure = login.ensure();
        sender.session().values.forEach(variables::put);
        return failure;
    }

    /// A value with the name of one of the session replaces that, for tokens that rotate.
    private void keep(Reply reply) {
        reply.kept().forEach(variables::put);
        reply.kept().forEach(sender.session().values::replace);
        kept.putAll(withoutSecrets(reply.kept()));
    }

    private Map<String, Object> withoutSecrets(Map<String, Object> values) {
        Map<String, Object> shown = new LinkedHashMap<>(values);
        shown.keySet().removeAll(sender.sessions().rules.sessionValues());
        return shown;
    }

    private Completion stopped(int index, Completion outcome, String reason) {
        if (flow.steps().size() == 1) {
            return outcome;
        }
        Flow.Step step = flow.steps().get(index);
        String why = "step %s, %s: %s".formatted(index + 1, step.call().title(), reason);
        if (hasChanged && outcome instanceof Completion.Refused) {
            wasRefusedHalfway = true;
            sender.log().failedWith(ErrorKind.REFUSED_HALFWAY);
            return new Completion.Unknown("refused after a change: " + why);
        }
        if (hasChanged) {
            return new Completion.Unknown(why + "; an earlier step has changed something");
        }
        // The last step counts whatever its method, as a single request does.
        boolean mayChange = step.changes() || index == flow.steps().size() - 1;
        if (outcome instanceof Completion.Unknown && mayChange) {
            return new Completion.Unknown(why);
        }
        return outcome instanceof Completion.Refused ? outcome : new Completion.Failed(why);
    }
}
