package dev.ordeal.cli.results;

import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.site.ResultsSite;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "serve",
        description = {
            "Serves the results directory on http://127.0.0.1.",
            "The server is read-only and accepts only local connections, for example from an SSH tunnel. The printed URL has a token, without which other users of the machine get nothing.",
            "On your own machine you can open results/index.html without it."
        })
public final class ServeCommand extends OrdealCommand {
    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The port; 0 chooses a free one. Default: ${DEFAULT-VALUE}.")
    private int port = 8000;

    @Mixin private ResultsOption results;

    @Override
    public Integer call() throws IOException, InterruptedException {
        WrongArgument.when(port < 0 || port > 65_535, "--port must be 0 to 65535, not %s", port);
        Path folder = results.folder().toAbsolutePath().normalize();
        new ResultsSite(folder).refresh(Set.of());
        ResultsServer server;
        try {
            server = new ResultsServer(folder, port);
        } catch (BindException e) {
            throw new WrongArgument("port %s is in use: choose another with --port", port);
        }
        CountDownLatch stopped = new CountDownLatch(1);
        Interrupt interrupt = new Interrupt("stopped", stopped::countDown, out());
        try (server;
                interrupt) {
            out().println(results.folder() + " is on " + server.url() + " until you press Ctrl-C");
            stopped.await();
        }
        return 0;
    }
}
