package dev.ordeal.workloads.search.application;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.search.application.EventPoint.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// One request of the [Survey], and the events that it has caused.
record SurveyedRequest(String purpose, Operation operation, List<Step> steps) {
    /// @param lateNanos how long after the answer it came; 0 if it came before
    /// @param followsPoll see [EventPoint]
    record Step(
            Site site,
            int nth,
            Role role,
            boolean isReply,
            String peer,
            long lateNanos,
            boolean followsPoll) {
        boolean isCall() {
            return site.kind() == Site.Kind.CALL && !isReply;
        }

        boolean isSameAs(Step other) {
            return site.equals(other.site) && nth == other.nth;
        }
    }

    /// @param events all from the request until the next one
    /// @param polls the sites that also occur in an idle system. They only count until the answer
    static SurveyedRequest of(
            String purpose,
            Operation operation,
            List<SiteEvent> events,
            Set<Site> polls,
            LastingFiles files) {
        List<Step> steps = new ArrayList<>();
        Map<Site, Integer> counts = new HashMap<>();
        Map<List<String>, Role> rolesOfCalls = new HashMap<>();
        Set<List<String>> linksWithWrites = new HashSet<>();
        Set<String> servicesAfterPoll = new HashSet<>();
        for (int place = 0; place < events.size(); place++) {
            SiteEvent event = events.get(place);
            Site site = event.site();
            Role role =
                    switch (site.kind()) {
                        case DISK -> files.roleOf(site);
                        case ANSWER -> Role.ANSWER;
                        default ->
                                event.isReply()
                                        ? rolesOfCalls.getOrDefault(
                                                List.of(event.peer(), site.service()), Role.WRITE)
                                        : roleOfCall(events, place, linksWithWrites);
                    };
            if (event.isCall()) {
                rolesOfCalls.put(event.link(), role);
            }
            long lateNanos = Math.max(0, event.nanos() - operation.returnedNanos());
            if (lateNanos == 0 || !polls.contains(site)) {
                boolean followsPoll = event.isCall() && servicesAfterPoll.remove(site.service());
                steps.add(
                        new Step(
                                site,
                                counts.merge(site, 1, Integer::sum),
                                role,
                                event.isReply(),
                                event.peer(),
                                lateNanos,
                                followsPoll));
            } else if (event.isCall() && role.isEffect()) {
                servicesAfterPoll.add(site.service());
            }
        }
        return new SurveyedRequest(purpose, operation, steps);
    }

    /// @param linksWithWrites those on which an open transaction has written
    private static Role roleOfCall(
            List<SiteEvent> events, int place, Set<List<String>> linksWithWrites) {
        SiteEvent call = events.get(place);
        return switch (effectOf(call.site())) {
            case READ, BEGIN -> Role.READ;
            case ROLLBACK -> {
                linksWithWrites.remove(call.link());
                yield Role.READ;
            }
            case COMMIT -> {
                linksWithWrites.remove(call.link());
                yield Role.COMMIT;
            }
            case PUBLISH -> Role.WRITE;
            case WRITE -> {
                if (!isInTransaction(events, place)) {
                    yield Role.WRITE;
                }
                yield linksWithWrites.add(call.link())
                        ? Role.FIRST_IN_TRANSACTION
                        : Role.LATER_IN_TRANSACTION;
            }
        };
    }

    /// Many drivers send no BEGIN of its own, so the next end of a transaction decides.
    private static boolean isInTransaction(List<SiteEvent> events, int place) {
        return events.subList(place + 1, events.size()).stream()
                .filter(later -> later.isCall() && later.link().equals(events.get(place).link()))
                .map(later -> effectOf(later.site()))
                .filter(effect ->
                        effect == CallEffect.BEGIN
                                || effect == CallEffect.COMMIT
                                || effect == CallEffect.ROLLBACK)
                .findFirst()
                .filter(effect -> effect != CallEffect.BEGIN)
                .isPresent();
    }

    /// A message that was not decoded may change something, unless it begins with a well-known verb that does not.
    static CallEffect effectOf(Site call) {
        String name = call.event().split(" ", 2)[1];
        if (call.event().startsWith(Event.CALL)) {
            return CallEffect.of(name);
        }
        return CallEffect.of(name.replaceFirst("^(to|from) :\\d+ ", "")) == CallEffect.READ
                ? CallEffect.READ
                : CallEffect.WRITE;
    }

    String kind() {
        return operation.f();
    }

    boolean isOk() {
        return operation.outcome() == Outcome.OK;
    }

    boolean has(Step step) {
        return steps.stream().anyMatch(step::isSameAs);
    }

    long count(Site site) {
        return steps.stream().filter(step -> step.site.equals(site)).count();
    }

    boolean changesData() {
        return steps.stream().anyMatch(step -> step.role.changesData());
    }
}
