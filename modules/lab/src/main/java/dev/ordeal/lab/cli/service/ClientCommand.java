package dev.ordeal.lab.cli.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Standing;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.rpc.Credentials;
import dev.ordeal.node.rpc.Tls;
import dev.ordeal.node.rpc.Token;
import dev.ordeal.workloads.session.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// `./ordeal client`: sends one request to a running service.
@Command(
        name = "client",
        description = "Sends one request to the leader of our own service, and prints the result.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ClientCommand.Put.class,
            ClientCommand.Get.class,
            ClientCommand.Cas.class,
            ClientCommand.Append.class,
            ClientCommand.Delete.class,
            ClientCommand.Increment.class,
            ClientCommand.Declare.class,
            ClientCommand.Status.class,
            ClientCommand.Members.class,
            ClientCommand.Add.class,
            ClientCommand.Remove.class,
            ClientCommand.Transfer.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the request succeeded",
            "1:the request had no effect: it was refused, the key had another value, or no server was reachable",
            "2:unknown: without an answer, the request may have taken effect, or may still do so",
            "254:bad arguments",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ordeal client put color red --server 127.0.0.1:8081",
            "  ordeal client cas color red green",
            "  ordeal client declare \"round 2\" Charlie Eve Bob",
            "  ordeal client status --json",
            "  ordeal client add n4=10.0.0.4:7001 --timeout 60s"
        })
public final class ClientCommand {

    /// The options of all requests: servers, time-out, output.
    static final class Connection {
        @Option(
                names = "--server",
                paramLabel = "HOST:PORT",
                split = ",",
                converter = AddressConverter.class,
                defaultValue = "127.0.0.1:8081,127.0.0.1:8082,127.0.0.1:8083",
                description =
                        "The addresses of the service for clients, separated by commas. Default: ${DEFAULT-VALUE}.")
        private List<Address> servers;

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                defaultValue = "5s",
                converter = Durations.class,
                description = "The maximum time to wait for an answer. Default: ${DEFAULT-VALUE}.")
        private Duration timeout;

        @Option(names = "--json", description = "Print only JSON on standard output: one object.")
        private boolean json;

        @Option(
                names = "--tls-authority",
                paramLabel = "FILE",
                description =
                        "Use TLS. The file has the certificates (PEM) of the authorities whose servers are trusted.")
        private @Nullable Path authority;

        @Option(
                names = "--token-file",
                paramLabel = "FILE",
                description = "A file with the token that the servers require.")
        private @Nullable Path tokenFile;

        @Spec(Spec.Target.MIXEE)
        private CommandSpec command;

        ServerGroup open() {
            if (servers.isEmpty()) {
                throw new ParameterException(
                        command.commandLine(), "--server names no server: write HOST:PORT");
            }
            try {
                return new ServerGroup(
                        servers,
                        new Credentials(
                                authority == null ? null : Tls.ofClient(authority),
                                tokenFile == null ? null : Token.read("--token-file", tokenFile)));
            } catch (IOException wrongFile) {
                throw new ParameterException(
                        command.commandLine(), String.valueOf(wrongFile.getMessage()));
            }
        }
    }

    private static final class AddressConverter implements ITypeConverter<Address> {
        /// A name as in DNS, or an IP address.
        private static final Pattern FORM =
                Pattern.compile(
                        "(?<host>[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]|[0-9A-Fa-f:]+):(?<port>\\d{1,5})");

        @Override
        public Address convert(String text) {
            Matcher matcher = FORM.matcher(text);
            int port = matcher.matches() ? Integer.parseInt(matcher.group("port")) : 0;
            if (port < 1 || port > 65_535) {
                throw new TypeConversionException(
                        "'"
                                + text
                                + "' is not HOST:PORT, such as 127.0.0.1:8081: leave out names (n1=) and http://");
            }
            return new Address(matcher.group("host").replaceAll("[\\[\\]]", ""), port);
        }
    }

    /// The base of the commands that send one request about a key.
    abstract static sealed class KeyCommand implements Callable<Integer> {
        @Spec CommandSpec command;
        @Mixin Connection connection;

        @Option(
                names = "--here",
                description =
                        "Send the request only to the first server. If that is not the leader, it refuses and names the leader.")
        boolean here;

        @Parameters(index = "0", paramLabel = "KEY")
        String key;

        abstract Request request();

        @Override
        public Integer call() {
            Request request = request();
            try (ServerGroup servers = connection.open()) {
                ServerGroup.Answer answer =
                        here
                                ? servers.askOnly(
                                        connection.servers.getFirst(), request, connection.timeout)
                                : servers.ask(request, connection.timeout);
                CommandResult result = CommandResult.of(request, answer.response());
                print(command, connection, result, answer.server());
                return result.outcome().exitCode();
            }
        }
    }

    private static void print(
            CommandSpec command, Connection connection, CommandResult result, Address server) {
        PrintWriter out = command.commandLine().getOut();
        if (connection.json) {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            json.put("outcome", result.outcome().name().toLowerCase(Locale.ROOT));
            json.put("server", server.toString());
            json.setAll(result.json());
            out.println(json);
        } else if (result.outcome() == CommandResult.Outcome.OK) {
            out.println(result.sentence());
        } else {
            command.commandLine().getErr().println("ordeal: " + result.sentence());
        }
    }

    @Command(
            name = "put",
            description = "Writes a value to a key.",
            mixinStandardHelpOptions = true)
    static final class Put extends KeyCommand {
        @Parameters(index = "1", paramLabel = "VALUE")
        private String value;

        @Override
        Request request() {
            return new Request.Write("", 0, key, value);
        }
    }

    @Command(
            name = "get",
            description = "Reads the value of a key, linearizably.",
            mixinStandardHelpOptions = true)
    static final class Get extends KeyCommand {
        @Override
        Request request() {
            return new Request.Read(key);
        }
    }

    @Command(
            name = "cas",
            description =
                    "Writes a value to a key if the key has the expected value (compare-and-set).",
            mixinStandardHelpOptions = true)
    static final class Cas extends KeyCommand {
        @Parameters(
                index = "1..*",
                arity = "1..2",
                paramLabel = "EXPECTED VALUE",
                description = "With --absent, only VALUE.")
        private List<String> values;

        @Option(names = "--absent", description = "Write only if the key is absent.")
        private boolean absent;

        @Override
        Request request() {
            if (values.size() != (absent ? 1 : 2)) {
                throw new ParameterException(
                        command.commandLine(),
                        "use cas KEY EXPECTED VALUE, or cas --absent KEY VALUE");
            }
            @Nullable String expected = absent ? null : values.getFirst();
            return new Request.Cas("", 0, key, expected, values.getLast());
        }
    }

    @Command(
            name = "append",
            description = "Appends an element to a key's list.",
            mixinStandardHelpOptions = true)
    static final class Append extends KeyCommand {
        @Parameters(index = "1", paramLabel = "ELEMENT")
        private String element;

        @Override
        Request request() {
            return new Request.Append("", 0, key, element);
        }
    }

    @Command(name = "delete", description = "Deletes a key.", mixinStandardHelpOptions = true)
    static final class Delete extends KeyCommand {
        @Override
        Request request() {
            return new Request.Delete("", 0, key);
        }
    }

    @Command(
            name = "increment",
            description = "Adds a number to the integer value of a key. An absent key counts as 0.",
            mixinStandardHelpOptions = true)
    static final class Increment extends KeyCommand {
        @Option(
                names = "--by",
                paramLabel = "N",
                defaultValue = "1",
                description = "The number to add. Default: ${DEFAULT-VALUE}.")
        private long by;

        @Override
        Request request() {
            return new Request.Increment("", 0, key, by);
        }
    }

    @Command(
            name = "declare",
            description =
                    "Declares the list of names of a round. The first declaration decides, and the list never changes. Read it with get.",
            mixinStandardHelpOptions = true)
    static final class Declare extends KeyCommand {
        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "NAME",
                description = "The names of the list, in their order, each once.")
        private List<String> names;

        @Override
        Request request() {
            try {
                return new Request.Declare("", 0, key, names);
            } catch (IllegalArgumentException wrong) {
                throw new ParameterException(
                        command.commandLine(), String.valueOf(wrong.getMessage()));
            }
        }
    }

    @Command(
            name = "status",
            description =
                    "Prints the status of each server: role, term, leader, commit index and applied index. The exit code is 1 if a server does not answer.",
            mixinStandardHelpOptions = true)
    static final class Status implements Callable<Integer> {
        @Spec private CommandSpec command;
        @Mixin private Connection connection;

        @Override
        public Integer call() {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            ArrayNode list = json.putArray("servers");
            StringBuilder text = new StringBuilder();
            boolean all = true;
            try (ServerGroup servers = connection.open()) {
                for (Map.Entry<Address, CompletableFuture<Standing>> one :
                        servers.standings(connection.timeout).entrySet()) {
                    ObjectNode entry = list.addObject().put("server", one.getKey().toString());
                    boolean answered = !one.getValue().isCompletedExceptionally();
                    all &= answered;
                    String words =
                            answered
                                    ? standing(entry, one.getValue().join())
                                    : unreachable(entry, one.getValue().exceptionNow());
                    text.append(one.getKey()).append("  ").append(words).append('\n');
                }
            }
            PrintWriter out = command.commandLine().getOut();
            out.print(connection.json ? json + "\n" : text.toString());
            out.flush();
            return all ? 0 : 1;
        }

        private static String standing(ObjectNode json, Standing standing) {
            json.put("node", standing.node())
                    .put("role", standing.role())
                    .put("term", standing.term())
                    .put("leader", standing.leader())
                    .put("commitIndex", standing.commitIndex())
                    .put("appliedIndex", standing.appliedIndex());
            String leader =
                    standing.leads()
                            ? ""
                            : standing.leader() == null
                                    ? ", knows of no leader"
                                    : ", led by " + standing.leader();
            return "%s  %s%s  term %s  committed %s  applied %s"
                    .formatted(
                            standing.node(),
                            standing.role(),
                            leader,
                            standing.term(),
                            standing.commitIndex(),
                            standing.appliedIndex());
        }

        private static String unreachable(ObjectNode json, Throwable failure) {
            String why = Failure.oneLine(String.valueOf(failure.getMessage()));
            json.put("error", why);
            return "no answer: " + why;
        }
    }

    @Command(
            name = "members",
            description = "Lists the members of the cluster, as the leader reports them.",
            mixinStandardHelpOptions = true)
    static final class Members implements Callable<Integer> {
        @Spec private CommandSpec command;
        @Mixin private Connection connection;

        @Override
        public Integer call() {
            try (ServerGroup servers = connection.open()) {
                Optional<Standing> leader =
                        servers.standings(connection.timeout).values().stream()
                                .filter(one -> !one.isCompletedExceptionally())
                                .map(CompletableFuture::join)
                                .filter(Standing::leads)
                                .max(Comparator.comparingLong(Standing::term));
                if (leader.isEmpty()) {
                    command.commandLine()
                            .getErr()
                            .println(
                                    "ordeal: none of these servers is the leader (see ordeal client status)");
                    return 1;
                }
                print(leader.get());
                return 0;
            }
        }

        private void print(Standing leader) {
            ObjectNode json = JsonNodeFactory.instance.objectNode().put("leader", leader.node());
            ArrayNode list = json.putArray("members");
            StringBuilder text = new StringBuilder();
            leader.members()
                    .addresses()
                    .forEach((member, at) -> {
                        String role = leader.members().isVoter(member) ? "voter" : "learner";
                        list.addObject()
                                .put("name", member.name())
                                .put("role", role)
                                .put("peer", at.peer())
                                .put("client", at.client());
                        text.append(member)
                                .append("  ")
                                .append(role)
                                .append("  ")
                                .append(at.peer())
                                .append(member.name().equals(leader.node()) ? "  leads" : "")
                                .append('\n');
                    });
            PrintWriter out = command.commandLine().getOut();
            out.print(connection.json ? json + "\n" : text.toString());
            out.flush();
        }
    }

    /// Sends membership requests to the leader, one after the other, until one fails.
    private static int administer(
            CommandSpec command, Connection connection, List<AdminRequest> requests) {
        try (ServerGroup servers = connection.open()) {
            int code = 0;
            for (AdminRequest request : requests) {
                ServerGroup.Answer answer = servers.administer(request, connection.timeout);
                CommandResult result = CommandResult.of(request, answer.response());
                print(command, connection, result, answer.server());
                code = result.outcome().exitCode();
                if (code != 0) {
                    break;
                }
            }
            return code;
        }
    }

    @Command(
            name = "add",
            description =
                    "Adds servers to the cluster, one after the other. Each must already run with the flag --join. It gets a vote when its log has caught up.",
            mixinStandardHelpOptions = true)
    static final class Add implements Callable<Integer> {
        @Spec private CommandSpec command;
        @Mixin private Connection connection;

        @Parameters(
                arity = "1..*",
                paramLabel = "NAME=HOST:PORT",
                description = "The name of a server, and its address for the other members.")
        private Map<String, String> servers;

        @Override
        public Integer call() {
            List<AdminRequest> requests = new ArrayList<>();
            try {
                servers.forEach((name, address) ->
                        requests.add(new AdminRequest.AddMember(name, new Addresses(address, ""))));
            } catch (IllegalArgumentException wrong) {
                throw new ParameterException(
                        command.commandLine(), String.valueOf(wrong.getMessage()));
            }
            return administer(command, connection, requests);
        }
    }

    @Command(
            name = "remove",
            description =
                    "Removes servers from the cluster, one after the other. A removed leader steps down.",
            mixinStandardHelpOptions = true)
    static final class Remove implements Callable<Integer> {
        @Spec private CommandSpec command;
        @Mixin private Connection connection;

        @Parameters(arity = "1..*", paramLabel = "NAME")
        private List<String> members;

        @Override
        public Integer call() {
            return administer(
                    command,
                    connection,
                    members.stream().<AdminRequest>map(AdminRequest.RemoveMember::new).toList());
        }
    }

    @Command(
            name = "transfer",
            description = "Makes another member the leader.",
            mixinStandardHelpOptions = true)
    static final class Transfer implements Callable<Integer> {
        @Spec private CommandSpec command;
        @Mixin private Connection connection;

        @Parameters(paramLabel = "NAME")
        private String member;

        @Override
        public Integer call() {
            return administer(
                    command, connection, List.of(new AdminRequest.TransferLeadership(member)));
        }
    }
}
