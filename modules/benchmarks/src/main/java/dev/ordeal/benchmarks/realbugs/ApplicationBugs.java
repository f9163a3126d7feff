package dev.ordeal.benchmarks.realbugs;

import dev.ordeal.benchmarks.realbugs.ExploredBug.Release;
import java.util.List;

/// The known bugs of each [Application].
final class ApplicationBugs {
    static final List<ExploredBug> ALL =
            List.of(
                    bug(
                            "node-red-2679",
                            "overlapping requests lose a flow",
                            "node-red/node-red/pull/2679",
                            Application.NODE_RED_ADD,
                            "1.1.3",
                            "1.2.9",
                            "no flow is lost",
                            new Evidence(
                                    "a flow is missing, and the server has never restarted",
                                    "nodes/red/node.log",
                                    "(?s)\\A(?!.*Welcome to.*Welcome to)")),
                    bug(
                            "node-red-2683",
                            "a crash during a save loses all flows",
                            "node-red/node-red/pull/2683",
                            Application.NODE_RED_EDIT,
                            "1.1.3",
                            "1.2.9",
                            "no flow is lost(?!.*power failure)",
                            new Evidence(
                                    "the flow is missing, and a restart found no flow file, without a power failure",
                                    "nodes/red/node.log",
                                    "(?s)Creating new flow file.*Creating new flow file")),
                    bug(
                            "solid-2101",
                            "writes in one second get the same ETag",
                            "CommunitySolidServer/CommunitySolidServer/issues/2101",
                            Application.SOLID,
                            "7.1.7",
                            "7.1.8",
                            "one edit for an ETag(?!.*power failure)",
                            new Evidence(
                                    "two edits succeed with one `If-Match`, whose time is a whole second",
                                    "verdict.json",
                                    "\\d000-text/plain")),
                    bug(
                            "azurite-1346",
                            "one aborted upload makes later uploads fail",
                            "Azure/Azurite/issues/1346",
                            Application.AZURITE,
                            "3.31.0",
                            "3.32.0",
                            "progress",
                            new Evidence(
                                    "after healing, uploads still get status 500",
                                    "nodes/blobs/node.log",
                                    "PUT /test/notes/.*\" 500 (?!(?s:.*)PUT /test/notes/)")),
                    bug(
                            "parse-server-8705",
                            "the server exits when it loses its Redis cache",
                            "parse-community/parse-server/issues/8705",
                            Application.PARSE_SERVER,
                            "6.3.1",
                            "6.4.0",
                            ", nodes",
                            new Evidence(
                                    "the server exits with an uncaught error of the Redis client's socket",
                                    "nodes/parse/node.log",
                                    "throw err.*\\s+\\^\\s+(?:.*\\n){0,12}.*(?:RedisSocket|@redis/client)")),
                    bug(
                            "bullmq-4585",
                            "a worker takes no more jobs after an outage of Redis",
                            "taskforcesh/bullmq/issues/4585",
                            Application.BULLMQ,
                            "6.1.2",
                            "6.3.3",
                            "idle worker",
                            new Evidence(
                                    "jobs wait for two minutes, and the worker could not connect to Redis after its last job",
                                    "nodes/worker/node.log",
                                    "(?s)connect E(?!.*sent mail)")),
                    bug(
                            "bullmq-2466",
                            "a worker waits forever on a dead connection",
                            "taskforcesh/bullmq/issues/2466",
                            Application.BULLMQ,
                            "5.7.6",
                            "5.7.14",
                            "idle worker",
                            new Evidence(
                                    "jobs wait for two minutes, after a fault that drops a connection silently",
                                    "history.jsonl",
                                    "tcp forget|power silent")),
                    bug(
                            "ioredis-800",
                            "replies go to the wrong commands after a reconnect",
                            "redis/ioredis/issues/800",
                            Application.IOREDIS,
                            "4.16.0",
                            "4.16.1",
                            "foreign value",
                            Evidence.symptomOnly("`GET` returns the reply to another command")),
                    bug(
                            "node-redis-2993",
                            "a character that spans two TCP segments is damaged",
                            "redis/node-redis/issues/2993",
                            Application.NODE_REDIS,
                            "5.8.3",
                            "5.9.0",
                            "broken character",
                            Evidence.symptomOnly("a text comes back with U+FFFD in it")),
                    bug(
                            "redis-semaphore-175",
                            "a refresh takes an expired lock again, and hides its loss",
                            "swarthy/redis-semaphore/issues/175",
                            Application.REDIS_SEMAPHORE,
                            "5.3.0",
                            "5.3.1",
                            "unnoticed loss",
                            Evidence.symptomOnly(
                                    "another client had the lock, and `isAcquired` is still true after the next refresh")),
                    bug(
                            "db-scheduler-365",
                            "heartbeats stop at SIGTERM, so a task runs twice",
                            "kagkarlsson/db-scheduler/issues/365",
                            Application.DB_SCHEDULER,
                            "11.7",
                            "12.0.0",
                            "one worker for a report",
                            new Evidence(
                                    "a task starts again while a worker that is shutting down still makes progress in it",
                                    "verdict.json",
                                    "stopping\\W+true")));

    private ApplicationBugs() {}

    private static ExploredBug bug(
            String id,
            String what,
            String thread,
            Application application,
            String faulty,
            String control,
            String symptom,
            Evidence evidence) {
        return new ExploredBug(
                id,
                what,
                "https://github.com/" + thread,
                "operations",
                symptom,
                new Release(application.id(), faulty),
                new Release(application.id(), control),
                evidence);
    }
}
