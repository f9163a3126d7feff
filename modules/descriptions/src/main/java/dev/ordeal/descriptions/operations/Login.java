package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.List;
import java.util.Optional;

/// Runs the flows that prepare a session: those with `at: session`, and `setup`. Unlike operations they are repeated, so they go on after a step that
/// was done before.
final class Login {
    /// Servers hash passwords slowly on purpose, so a request of a log-in gets this many timeouts.
    static final int TIMEOUTS = 5;

    private final StepSender sender;
    private final Sessions sessions;
    private final Session session;

    /// @param sender one for the steps of a log-in
    Login(StepSender sender) {
        this.sender = sender;
        this.sessions = sender.sessions();
        this.session = sender.session();
    }

    /// Logs in unless the session is valid. Returns why that failed.
    Optional<String> ensure() {
        if (session.isLoggedIn) {
            return Optional.empty();
        }
        session.cookies.clear();
        int remaining = sessions.rules.logins().size();
        for (var login : sessions.rules.logins().entrySet()) {
            Variables variables = new Variables(new Operation("login", null, null));
            variables.put(Variables.CLIENT, session.client);
            sessions.setup.values.forEach(variables::put);
            session.values.forEach(variables::put);
            remaining--;
            Optional<String> failure =
                    run(login.getKey(), login.getValue(), variables, remaining == 0);
            if (failure.isPresent()) {
                return Optional.of("not logged in: " + login.getKey() + ": " + failure.get());
            }
        }
        session.isLoggedIn = true;
        return Optional.empty();
    }

    /// Returns why `setup` failed.
    Optional<String> setUp(Flow flow, Variables variables) {
        return run(TestedSystem.SETUP, flow, variables, false);
    }

    /// @param endsLogin whether its last step must succeed each time
    private Optional<String> run(String name, Flow flow, Variables variables, boolean endsLogin) {
        for (int i = 0; i < flow.steps().size(); i++) {
            Flow.Step step = flow.steps().get(i);
            Reply reply = sender.send(step, Responses.LOGIN, variables, Twice.Copy.NONE).getFirst();
            session.values.putAll(reply.kept());
            reply.kept().forEach(variables::put);
            String id = name + " " + i;
            boolean isDone = reply.outcome() instanceof Completion.Ok;
            boolean isRequired = endsLogin && i == flow.steps().size() - 1;
            boolean wasDoneBefore =
                    reply.outcome() instanceof Completion.Refused
                            || (session.stepsSent.contains(id)
                                    && List.of(400, 409, 422).contains(reply.status()));
            if (isDone || reply.isUnanswered() || reply.status() >= 500) {
                session.stepsSent.add(id);
            }
            if (!(isDone || (wasDoneBefore && !isRequired))
                    || !session.values.keySet().containsAll(step.keep().keySet())) {
                sender.log().failedWith(reply.errorKindInFlow());
                return Optional.of(step.call().title() + ": " + reply.summary());
            }
        }
        return Optional.empty();
    }
}
