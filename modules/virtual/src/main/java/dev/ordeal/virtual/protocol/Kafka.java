package dev.ordeal.virtual.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.virtual.protocol.Decoded.Purpose;
import dev.ordeal.virtual.protocol.Decoded.Request;
import dev.ordeal.virtual.protocol.Decoded.Response;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Kafka's protocol, for the requests that move records and offsets. All others are setup. A body that cannot be read, perhaps because its
/// version is newer than this class, does not affect the next one.
final class Kafka implements Protocol {
    private static final int MAX_API_KEY = 127;
    private static final int MAX_VERSION = 31;
    private static final int HEADER_BYTES = 14;
    private static final int NEVER = Integer.MAX_VALUE;
    private static final Pattern CLIENT_ID = Pattern.compile("[^\\x00-\\x1f]{2,}");
    private static final Pattern REPLICA =
            Pattern.compile(".*broker-\\d+-fetcher-\\d+|raft-client-\\d+");

    private static final Map<Integer, String> ERRORS =
            Map.ofEntries(
                    Map.entry(1, "OFFSET_OUT_OF_RANGE"),
                    Map.entry(3, "UNKNOWN_TOPIC_OR_PARTITION"),
                    Map.entry(6, "NOT_LEADER_OR_FOLLOWER"),
                    Map.entry(7, "REQUEST_TIMED_OUT"),
                    Map.entry(10, "MESSAGE_TOO_LARGE"),
                    Map.entry(14, "COORDINATOR_LOAD_IN_PROGRESS"),
                    Map.entry(16, "NOT_COORDINATOR"),
                    Map.entry(19, "NOT_ENOUGH_REPLICAS"),
                    Map.entry(22, "ILLEGAL_GENERATION"),
                    Map.entry(25, "UNKNOWN_MEMBER_ID"),
                    Map.entry(27, "REBALANCE_IN_PROGRESS"),
                    Map.entry(45, "OUT_OF_ORDER_SEQUENCE_NUMBER"),
                    Map.entry(47, "INVALID_PRODUCER_EPOCH"),
                    Map.entry(90, "PRODUCER_FENCED"));

    private enum Api {
        PRODUCE(0, "Produce", 9, 13),
        FETCH(1, "Fetch", 12, 13),
        METADATA(3, "Metadata", 9, 10),
        OFFSET_COMMIT(8, "OffsetCommit", 8, 10),
        SASL_HANDSHAKE(17, "SaslHandshake", NEVER, NEVER),
        API_VERSIONS(18, "ApiVersions", 3, NEVER),
        END_TXN(26, "EndTxn", 3, NEVER),
        TXN_OFFSET_COMMIT(28, "TxnOffsetCommit", 3, 6),
        SASL_AUTHENTICATE(36, "SaslAuthenticate", 2, NEVER),
        SHARE_FETCH(78, "ShareFetch", 0, 0),
        SHARE_ACKNOWLEDGE(79, "ShareAcknowledge", 0, 0),
        OTHER(-1, "setup", NEVER, NEVER);

        final int key;
        final String verb;
        final int flexibleSince;
        final int topicIdsSince;

        Api(int key, String verb, int flexibleSince, int topicIdsSince) {
            this.key = key;
            this.verb = verb;
            this.flexibleSince = flexibleSince;
            this.topicIdsSince = topicIdsSince;
        }

        static Api of(int key) {
            return Arrays.stream(values()).filter(api -> api.key == key).findFirst().orElse(OTHER);
        }
    }

    /// @param correlationId null for a SASL token that is sent without a header
    private record Pending(Api api, int version, @Nullable Integer correlationId) {
        /// The body, given what follows the fixed part of the header.
        KafkaFields fields(ByteBuffer message) {
            KafkaFields fields = new KafkaFields(message, version, version >= api.flexibleSince);
            fields.skipTaggedFields();
            return fields;
        }
    }

    /// A topic, with what a message says about its partitions.
    private record Topic(String name, String details) {}

    private final Consumer<Decoded> out;
    private final DecoderMemory memory;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final List<Integer> errors = new ArrayList<>();
    private boolean hasStarted;
    private boolean allowsBareTokens;
    private boolean usesPlainSasl;

    /// A fetch session names its topics only when something about them changes.
    private String fetchedTopic = "";

    Kafka(Consumer<Decoded> out, DecoderMemory memory) {
        this.out = out;
        this.memory = memory;
    }

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public boolean readClient(Input input) {
        if (input.available() < 8) {
            return false;
        }
        ByteBuffer head = input.peek();
        boolean hasHeader = head.getChar(4) <= MAX_API_KEY && head.getChar(6) <= MAX_VERSION;
        Protocol.require(hasHeader || allowsBareTokens, "an API key and a version");
        ByteBuffer message = input.take(4 + head.getInt(0));
        if (message != null && hasHeader) {
            readRequest(message);
        } else if (message != null) {
            keepPassword(message.position(4));
            pending.add(new Pending(Api.OTHER, 0, null));
            out.accept(setup(Api.SASL_AUTHENTICATE));
        }
        return message != null;
    }

    private void readRequest(ByteBuffer message) {
        Api api = Api.of(message.getShort(4));
        int version = message.getShort(6);
        ByteBuffer name =
                Input.field(message.position(HEADER_BYTES), Math.max(0, message.getShort(12)));
        String clientId = new String(Input.bytes(name), ISO_8859_1);
        // Other protocols, such as ZooKeeper's, also begin with a length and small numbers.
        Protocol.require(
                hasStarted || api == Api.API_VERSIONS || CLIENT_ID.matcher(clientId).matches(),
                "a client id");
        hasStarted = true;
        allowsBareTokens = api == Api.SASL_HANDSHAKE && version == 0;
        boolean replicates = api == Api.FETCH && REPLICA.matcher(clientId).matches();
        Pending header = new Pending(replicates ? Api.OTHER : api, version, message.getInt(8));
        Request request;
        try {
            request = request(header.api, header.fields(message));
        } catch (RuntimeException e) {
            Purpose purpose = api == Api.FETCH ? Purpose.POLL : Purpose.WORK;
            request =
                    new Request(
                            api.verb,
                            api.verb + " " + Response.NOT_DECODED,
                            purpose,
                            api == Api.FETCH
                                    ? Access.of(CallEffect.READ, Access.ANY)
                                    : Access.UNKNOWN);
        }
        if (!request.isOneWay()) {
            pending.add(header);
        }
        out.accept(request);
    }

    private Request request(Api api, KafkaFields fields) {
        return switch (api) {
            case PRODUCE -> produce(fields);
            case FETCH -> fetch(fields);
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT -> offsetCommit(api, fields);
            case SHARE_FETCH, SHARE_ACKNOWLEDGE -> ofShareGroup(api, fields);
            case END_TXN -> {
                String transaction = fields.string();
                fields.skip(10);
                boolean commits = fields.bool();
                String name = api.verb + (commits ? " commit" : " abort");
                yield new Request(
                        name,
                        name + " " + transaction,
                        Purpose.WORK,
                        within(
                                transaction,
                                Access.of(commits ? CallEffect.COMMIT : CallEffect.ROLLBACK)));
            }
            case SASL_AUTHENTICATE -> {
                keepPassword(fields.bytes());
                yield setup(api);
            }
            case SASL_HANDSHAKE -> {
                usesPlainSasl = fields.string().equals("PLAIN");
                yield setup(api);
            }
            case METADATA, API_VERSIONS, OTHER -> setup(api);
        };
    }

    private static Request setup(Api api) {
        return Request.setup(api.verb);
    }

    private void keepPassword(ByteBuffer token) {
        if (usesPlainSasl) {
            out.accept(Texts.plainPassword(token));
        }
    }

    private Request produce(KafkaFields fields) {
        String transaction = fields.since(3) ? fields.string() : "";
        int acks = fields.int16();
        fields.skip(4);
        List<Topic> topics = topics(Api.PRODUCE, fields, () -> String.join("; ", fields.records()));
        return work(Api.PRODUCE, transaction, topics, "", acks == 0 ? Request.ONE_WAY : 0);
    }

    private Request fetch(KafkaFields fields) {
        fields.skip(fields.since(15) ? 8 : 12);
        fields.skipSince(3, 4);
        fields.skipSince(4, 1);
        fields.skipSince(7, 8);
        if (fields.length() > 0) {
            fetchedTopic = topicName(Api.FETCH, fields);
        }
        return new Request(
                nameOf(Api.FETCH, fetchedTopic),
                ("Fetch " + fetchedTopic).strip(),
                Purpose.POLL,
                Access.of(CallEffect.READ, Access.ANY));
    }

    /// A member of a share group (KIP-932) acknowledges records in a request of its own, or with its next fetch.
    private Request ofShareGroup(Api api, KafkaFields fields) {
        boolean fetches = api == Api.SHARE_FETCH;
        String group = fields.string();
        fields.string();
        // The epoch of the session, the limits of a fetch, and flags.
        fields.skip(fetches ? 24 : 4);
        fields.skipSince(2, fetches ? 2 : 1);
        Supplier<String> batch =
                () -> {
                    String offsets = "offsets " + fields.int64() + " to " + fields.int64();
                    fields.bytes();
                    return offsets;
                };
        List<Topic> topics = topics(api, fields, () -> String.join("; ", fields.structures(batch)));
        if (!text(topics).isEmpty()) {
            return work(api, "", topics, " for " + group, 0);
        }
        return fetches
                ? new Request(
                        api.verb,
                        api.verb + " for " + group,
                        Purpose.POLL,
                        Access.of(CallEffect.READ, Access.ANY))
                : setup(api);
    }

    private Request offsetCommit(Api api, KafkaFields fields) {
        boolean isInTransaction = api == Api.TXN_OFFSET_COMMIT;
        String transaction = isInTransaction ? fields.string() : "";
        String group = fields.string();
        fields.skip(isInTransaction ? 10 : 0);
        if (fields.since(isInTransaction ? 3 : 1)) {
            fields.skip(4);
            fields.string();
        }
        if (fields.since(isInTransaction ? 3 : 7)) {
            fields.string();
        }
        // Versions 2 to 4 have a retention time, and version 1 has a timestamp.
        fields.skip(!isInTransaction && fields.since(2) && !fields.since(5) ? 8 : 0);
        Supplier<String> partition =
                () -> {
                    long offset = fields.int64();
                    fields.skipSince(isInTransaction ? 2 : 6, 4);
                    fields.skip(!isInTransaction && fields.since(1) && !fields.since(2) ? 8 : 0);
                    fields.string();
                    return "offset " + offset;
                };
        return work(api, transaction, topics(api, fields, partition), " for " + group, 0);
    }

    private Request work(Api api, String transaction, List<Topic> topics, String suffix, long id) {
        String text = api.verb + " " + text(topics) + suffix;
        Access alone =
                Access.of(
                        api == Api.PRODUCE ? CallEffect.PUBLISH : CallEffect.WRITE,
                        topics.stream()
                                .map(topic -> Texts.withoutNumbers(topic.name))
                                .toArray(String[]::new));
        return new Request(
                nameOf(api, topics.getFirst().name),
                text,
                Purpose.WORK,
                within(transaction, alone),
                id);
    }

    /// @param transactionalId empty for a producer without transactions
    private Access within(String transactionalId, Access alone) {
        if (transactionalId.isEmpty()) {
            return alone;
        }
        Transactions session = memory.session(name() + transactionalId);
        session.open();
        return session.next(alone);
    }

    private static String nameOf(Api api, String topic) {
        return (api.verb + " " + Texts.withoutNumbers(topic)).strip();
    }

    /// @param partition reads what follows the index of a partition
    private List<Topic> topics(Api api, KafkaFields fields, Supplier<String> partition) {
        Supplier<String> indexed =
                () -> {
                    int index = fields.int32();
                    String details = partition.get();
                    return details.isEmpty() ? "" : " [" + index + "] " + details;
                };
        return fields.structures(() ->
                new Topic(topicName(api, fields), String.join("", fields.structures(indexed))));
    }

    private String topicName(Api api, KafkaFields fields) {
        return fields.since(api.topicIdsSince)
                ? memory.kafkaTopics.getOrDefault(fields.uuid(), "#")
                : fields.string();
    }

    private static String text(List<Topic> topics) {
        return topics.stream()
                .filter(topic -> !topic.details.isEmpty())
                .map(topic -> topic.name + topic.details)
                .collect(Collectors.joining(", "));
    }

    @Override
    public boolean readServer(Input input) {
        ByteBuffer message = input.available() < 4 ? null : input.take(4 + input.peek().getInt());
        if (message == null) {
            return false;
        }
        Pending request = pending.remove();
        message.position(4);
        Protocol.require(
                request.correlationId == null || request.correlationId == message.getInt(),
                "the next correlation id");
        errors.clear();
        String text = Texts.orNotDecoded(() -> response(request.api, request.fields(message)));
        out.accept(errors.isEmpty() ? new Response(text, false) : new Response(errorText(), true));
        return true;
    }

    private String response(Api api, KafkaFields fields) {
        return switch (api) {
            case PRODUCE -> text(topics(api, fields, () -> producedPartition(fields)));
            case FETCH -> fetched(fields);
            case SHARE_FETCH, SHARE_ACKNOWLEDGE -> toShareGroup(api, fields);
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT -> {
                fields.skipSince(api == Api.OFFSET_COMMIT ? 3 : 0, 4);
                topics(api, fields, () -> readError(fields));
                yield "OK";
            }
            case END_TXN -> {
                fields.skip(4);
                yield readError(fields);
            }
            case SASL_AUTHENTICATE -> readError(fields);
            case METADATA -> {
                if (fields.since(api.topicIdsSince)) {
                    learnTopicNames(fields);
                }
                yield "OK";
            }
            case SASL_HANDSHAKE, API_VERSIONS, OTHER -> "OK";
        };
    }

    private String readError(KafkaFields fields) {
        int code = fields.int16();
        if (code != 0) {
            errors.add(code);
        }
        return "OK";
    }

    private String errorText() {
        int code = errors.getFirst();
        return ("error " + code + " " + ERRORS.getOrDefault(code, "")).strip();
    }

    private String producedPartition(KafkaFields fields) {
        readError(fields);
        long offset = fields.int64();
        fields.skipSince(2, 8);
        fields.skipSince(5, 8);
        if (fields.since(8)) {
            fields.skipStructures(() -> {
                fields.skip(4);
                fields.string();
            });
            fields.string();
        }
        return "offset " + offset;
    }

    private String fetched(KafkaFields fields) {
        fields.skipSince(1, 4);
        if (fields.since(7)) {
            // An error here only makes the client begin a new session.
            fields.skip(6);
        }
        Supplier<String> partition =
                () -> {
                    readError(fields);
                    fields.skip(8);
                    fields.skipSince(4, 8);
                    fields.skipSince(5, 8);
                    if (fields.since(4)) {
                        fields.skipStructures(() -> fields.skip(16));
                    }
                    fields.skipSince(11, 4);
                    return String.join("; ", fields.records());
                };
        String records = text(topics(Api.FETCH, fields, partition));
        return records.isEmpty() ? Response.NIL : records;
    }

    private String toShareGroup(Api api, KafkaFields fields) {
        boolean fetches = api == Api.SHARE_FETCH;
        fields.skip(4);
        readError(fields);
        fields.string();
        fields.skipSince(fetches ? 1 : 2, 4);
        String records = text(topics(api, fields, () -> sharedPartition(fetches, fields)));
        if (!fetches) {
            return "OK";
        }
        return records.isEmpty() ? Response.NIL : records;
    }

    private String sharedPartition(boolean hasRecords, KafkaFields fields) {
        // A fetch has a second error, for its acknowledgements. The leader follows.
        for (int left = hasRecords ? 2 : 1; left > 0; left--) {
            readError(fields);
            fields.string();
        }
        fields.skip(8);
        fields.skipTaggedFields();
        if (!hasRecords) {
            return "";
        }
        String records = String.join("; ", fields.records());
        fields.skipStructures(() -> fields.skip(18));
        return records;
    }

    private void learnTopicNames(KafkaFields fields) {
        fields.skip(4);
        fields.skipStructures(() -> {
            // A broker: its id, host, port and rack.
            fields.skip(4);
            fields.string();
            fields.skip(4);
            fields.string();
        });
        fields.string();
        fields.skip(4);
        fields.skipStructures(() -> {
            fields.skip(2);
            String name = fields.string();
            memory.kafkaTopics.put(fields.uuid(), name);
            fields.skip(1);
            fields.skipStructures(() -> {
                // A partition: its error, index, leader and epoch, and three lists of replicas.
                fields.skip(14);
                for (int list = 0; list < 3; list++) {
                    fields.skip(4 * fields.length());
                }
            });
            fields.skip(4);
        });
    }
}
