package dev.ordeal.virtual.protocol;

import dev.ordeal.virtual.protocol.Decoded.Purpose;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// RESP2 and RESP3, the protocols of Redis and Valkey. Subscriptions and pushed messages are skipped, because they are not pairs of a request
/// and a response.
final class Resp implements Protocol {
    private static final int MAX_ELEMENTS = 64;
    private static final int MAX_DEPTH = 32;
    private static final int MAX_SCRIPT = 60;
    private static final Set<String> SETUP =
            Set.of(
                    "AUTH",
                    "HELLO",
                    "PING",
                    "SELECT",
                    "CLIENT",
                    "INFO",
                    "COMMAND",
                    "CONFIG",
                    "QUIT",
                    "REPLCONF",
                    "SCRIPT");
    private static final Pattern BLOCKING = Pattern.compile("B[LRZ](M?POP|MOVE).*");
    private static final Pattern PUSHED = Pattern.compile("\\[[ps]?(message|(un)?subscribe), ");

    /// The commands with which hand-written clients usually begin. Other lines are more likely another protocol.
    private static final Pattern INLINE =
            Pattern.compile(
                    "(AUTH|PING|SELECT|MULTI|WATCH|EVAL|DEL|EXISTS|P?EXPIRE|[HM]?([GS]ET|INCR|DECR)[A-Z]*|B?[LRS](PUSH|POP|MOVE|RANGE)|[SXZ]ADD)( .*)?\\r\\n");

    /// After these the server no longer sends one response for each command.
    private static final Pattern UNPAIRED = Pattern.compile("(?i)(P?SYNC|MONITOR|CLIENT REPLY)\\b");

    private static final class Value {
        final char type;
        final List<String> elements = new ArrayList<>();
        String text = "";
        long missing;

        Value(char type) {
            this.type = type;
        }
    }

    /// Reads the values of one direction. It keeps its place, so that a long array is read only once.
    private static final class Parser {
        private final Deque<Value> aggregates = new ArrayDeque<>();
        private @Nullable Value bulk;

        boolean isInsideValue() {
            return !aggregates.isEmpty();
        }

        boolean read(Input input, Consumer<Value> onValue) {
            if (bulk != null) {
                ByteBuffer bytes = input.take(Math.toIntExact(bulk.missing + 2));
                if (bytes != null) {
                    bulk.text = Texts.of(Input.field(bytes, (int) bulk.missing));
                    complete(bulk, onValue);
                    bulk = null;
                }
                return bytes != null;
            }
            String line = input.line();
            if (line != null && !line.isEmpty()) {
                begin(new Value(line.charAt(0)), line.substring(1), onValue);
            }
            return line != null;
        }

        private void begin(Value value, String rest, Consumer<Value> onValue) {
            if ("+-:,#(".indexOf(value.type) >= 0) {
                value.text = rest;
                complete(value, onValue);
            } else if (value.type == '_' || rest.equals("-1")) {
                value.text = Decoded.Response.NIL;
                complete(value, onValue);
            } else if ("$=!".indexOf(value.type) >= 0) {
                value.missing = Long.parseUnsignedLong(rest);
                bulk = value;
            } else if (rest.equals("0")) {
                value.text = "[]";
                complete(value, onValue);
            } else {
                Protocol.require(
                        "*~>%|".indexOf(value.type) >= 0 && aggregates.size() < MAX_DEPTH,
                        "a RESP type");
                value.missing =
                        Long.parseUnsignedLong(rest)
                                * (value.type == '%' || value.type == '|' ? 2 : 1);
                aggregates.push(value);
            }
        }

        private void complete(Value value, Consumer<Value> onValue) {
            if (value.type == '|') {
                return; // Attributes only annotate the next value.
            }
            Value parent = aggregates.peek();
            if (parent == null) {
                onValue.accept(value);
                return;
            }
            if (parent.elements.size() <= MAX_ELEMENTS) {
                parent.elements.add(parent.elements.size() < MAX_ELEMENTS ? value.text : "…");
            }
            if (--parent.missing == 0) {
                parent.text = Texts.cut(parent.elements.toString(), Texts.MAX_TEXT);
                complete(aggregates.pop(), onValue);
            }
        }
    }

    private final Consumer<Decoded> out;
    private final Transactions transactions;
    private final Parser client = new Parser();
    private final Parser server = new Parser();
    private boolean hasSubscribed;

    Resp(Consumer<Decoded> out, DecoderMemory memory) {
        this.out = out;
        transactions = memory.newSession();
    }

    @Override
    public String name() {
        return "resp";
    }

    @Override
    public boolean readClient(Input input) {
        if (client.isInsideValue() || input.peek().get() == '*') {
            return client.read(input, command -> onCommand(command.elements));
        }
        String inline = input.line();
        if (inline != null && !inline.isEmpty()) {
            onCommand(Arrays.asList(inline.split(" +", MAX_ELEMENTS)));
        }
        return inline != null;
    }

    static boolean isInlineCommand(String line) {
        return INLINE.matcher(line).matches();
    }

    @Override
    public boolean readServer(Input input) {
        return server.read(input, this::onReply);
    }

    private void onReply(Value reply) {
        if (reply.type != '>' && !(hasSubscribed && PUSHED.matcher(reply.text).lookingAt())) {
            out.accept(new Decoded.Response(reply.text, reply.type == '-' || reply.type == '!'));
        }
    }

    private void onCommand(List<String> words) {
        String command = words.getFirst().toUpperCase(Locale.ROOT);
        if (command.endsWith("SUBSCRIBE")) {
            hasSubscribed = true;
            return;
        }
        words.set(0, command);
        int password =
                switch (command) {
                    case "AUTH" -> words.size() - 1;
                    case "HELLO" -> after("AUTH", 2, words);
                    case "CONFIG" ->
                            Math.max(after("requirepass", 1, words), after("masterauth", 1, words));
                    default -> -1;
                };
        if (password > 0) {
            out.accept(new Decoded.Credential(words.set(password, "***")));
        }
        if (command.equals("EVAL") && words.size() > 1) {
            words.set(1, "\"" + Texts.cut(words.get(1).strip(), MAX_SCRIPT) + "\"");
        }
        String text = String.join(" ", words);
        Protocol.require(!UNPAIRED.matcher(text).lookingAt(), "a response for each command");
        if (SETUP.contains(command)) {
            out.accept(new Decoded.Request(command, text, Purpose.SETUP, Access.NONE));
            return;
        }
        boolean blocks =
                BLOCKING.matcher(command).matches()
                        || (command.startsWith("XREAD") && after("BLOCK", 1, words) > 0);
        out.accept(
                new Decoded.Request(
                        nameOf(command, words),
                        text,
                        blocks ? Purpose.POLL : Purpose.WORK,
                        transactions.next(
                                RedisAccess.of(command, words.subList(1, words.size())))));
    }

    private static String nameOf(String command, List<String> words) {
        int key =
                switch (command) {
                    case "EVAL", "EVALSHA", "EVAL_RO", "EVALSHA_RO" ->
                            words.indexOf("0") == 2 ? -1 : 3;
                    case "XREAD", "XREADGROUP" -> after("STREAMS", 1, words);
                    default -> 1;
                };
        // Clients send a script once on each connection, and its digest from then on.
        String verb = command.replace("EVALSHA", "EVAL");
        return key < 0 || key >= words.size()
                ? verb
                : (verb + " " + Texts.withoutIds(words.get(key))).strip();
    }

    /// The index of the word at a distance after a keyword, or -1.
    private static int after(String keyword, int distance, List<String> words) {
        for (int i = 1; i + distance < words.size(); i++) {
            if (words.get(i).equalsIgnoreCase(keyword)) {
                return i + distance;
            }
        }
        return -1;
    }
}
