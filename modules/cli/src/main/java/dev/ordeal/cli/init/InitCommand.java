package dev.ordeal.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = {
            "Creates an ordeal.yaml for your system, from a template or a compose file.",
            "The template comes with a client program. For editors, it also writes the JSON schema of ordeal.yaml; ordeal schema --suite prints the one for suites."
        },
        footer = {
            "",
            "To try an example first: ordeal init --example",
            "docs/README.md walks through the example, and docs/your-system.md explains ordeal.yaml."
        })
public final class InitCommand extends OrdealCommand {
    private static final String RAFT = "raft";
    private static final String SERVER_FLAGS =
            ", --id, \"{id}\", --client, \"{listen:client}\", --peer, \"{listen:peer}\",\n        --others, \"{others:{id}={address:peer}}\", --data, \"{data}\"";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description = "The directory for the files. Default: the current directory.")
    private Path folder = Path.of(".");

    /// In `--example raft DIR`, the first parameter is the name of the example.
    @Parameters(index = "1", arity = "0..1", hidden = true)
    private @Nullable Path raftFolder;

    @Option(
            names = "--client",
            paramLabel = "LANGUAGE",
            description =
                    "The language of the client: python, java, node or go. Default: ${DEFAULT-VALUE}.")
    private String language = "python";

    @Option(
            names = "--example",
            description =
                    "Also write a server to test: a small replicated store with a bug. It is in Java if the client is, otherwise in Python. --example raft writes a Raft store in Go instead, into DIR or ./raft.")
    private boolean example;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Describe the application in this compose file, to run it in simulation. No client program is needed.")
    private @Nullable Path compose;

    @Override
    public Integer call() throws IOException {
        boolean isRaft =
                example
                        && compose == null
                        && folder.toString().equals(RAFT)
                        && !commandLine().getParseResult().hasMatchedOption("--client");
        if (isRaft) {
            return writeRaftExample();
        }
        WrongArgument.when(
                raftFolder != null,
                "init takes one directory, not both %s and %s",
                folder,
                String.valueOf(raftFolder));
        if (compose != null) {
            return fromCompose(compose);
        }
        if (example
                && !commandLine().getParseResult().hasMatchedOption("--client")
                && Commands.installed("python3").isEmpty()) {
            out().println("python3 is not installed, so the example is in Java");
            language = "java";
        }
        boolean isJava = language.equals("java");
        String server = isJava ? "\"{java}\", Server.java" : "python3, server.py";
        String start =
                example
                        ? server + SERVER_FLAGS
                        : "./my-store, --id, \"{id}\", --listen, \"{listen:client}\", --peers, \"{others:{id}={address:peer}}\"";
        Path yaml = folder.resolve("ordeal.yaml");
        Map<Path, String> files = new LinkedHashMap<>();
        String client = client();
        files.put(yaml, template("ordeal.yaml").replace("START", start).replace("CLIENT", client));
        files.put(folder.resolve(file(client)), resource(language + "/" + file(client)));
        if (example) {
            String source = (isJava ? "java/" : "python/") + file(server);
            files.put(folder.resolve(file(server)), resource(source));
        }
        write(files);
        if (example) {
            String run = Program.command("run", "register", "--system", yaml.normalize());
            out().println("run it: " + run + " --faults partition");
        } else {
            out().printf(
                            "next: in %s, set start to the command that starts your system; change the client so that it calls your system; then run: %s%n",
                            yaml.normalize(), Program.command("try", "--system", yaml.normalize()));
        }
        return 0;
    }

    private int writeRaftExample() throws IOException {
        folder = Objects.requireNonNullElse(raftFolder, folder);
        Map<Path, String> files = new LinkedHashMap<>();
        for (String name : List.of("ordeal.yaml", "image/Dockerfile", "image/store.go")) {
            files.put(folder.resolve(name), resource(RAFT + "/" + name));
        }
        write(files);
        out().println(
                        "run it: "
                                + Program.command(
                                        "run",
                                        "register",
                                        "--system",
                                        folder.resolve("ordeal.yaml").normalize())
                                + " --cluster docker --faults partition,kill:leader");
        out().println("docs/your-raft.md walks through it");
        return 0;
    }

    private int fromCompose(Path file) throws IOException {
        WrongArgument.when(
                example || commandLine().getParseResult().hasMatchedOption("--client"),
                "--from writes only a description: leave out --example and --client");
        WrongArgument.when(!Files.isRegularFile(file), "--from: there is no file %s", file);
        ComposeDraft draft = WrongArgument.ifRefused(() -> new ComposeDraft(file));
        Path yaml = folder.resolve("ordeal.yaml").normalize();
        write(Map.of(yaml, draft.fill(template("compose.yaml"), folder)));
        draft.notes().forEach(out()::println);
        out().printf(
                        "next: see whether it starts, with: %s%n",
                        Program.command("try", "--system", yaml));
        return 0;
    }

    private void write(Map<Path, String> files) throws IOException {
        String exists =
                "%s exists, and init never overwrites files: remove it, or name another directory";
        files.keySet().forEach(file -> WrongArgument.when(Files.exists(file), exists, file));

        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.createDirectories(file.getKey().toAbsolutePath().getParent());
            Files.writeString(file.getKey(), file.getValue());
            out().println("wrote " + file.getKey().normalize());
        }
        Path schema = folder.resolve(SchemaCommand.FILE);
        if (!Files.exists(schema)) {
            Files.writeString(schema, resource(SchemaCommand.FILE));
            out().println("wrote " + schema.normalize() + ", for completion in editors");
        }
    }

    /// The command that starts a client, as a YAML list.
    private String client() {
        return switch (language) {
            case "python" -> "python3, client.py";
            case "java" -> "\"{java}\", Client.java";
            case "node" -> "node, client.js";
            case "go" -> "go, run, client.go";
            default -> {
                String all = "--client must be one of python, java, node, go, not \"%s\"";
                throw new WrongArgument(all, language);
            }
        };
    }

    /// The last word of a command.
    private static String file(String command) {
        return command.substring(command.lastIndexOf(' ') + 1);
    }

    /// A description in which a certificate that is made today is valid.
    private static String template(String name) throws IOException {
        return resource(name)
                .replace("TOMORROW", LocalDate.now(ZoneOffset.UTC).plusDays(1).toString());
    }

    static String resource(String name) throws IOException {
        try (InputStream in = InitCommand.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), UTF_8);
        }
    }
}
