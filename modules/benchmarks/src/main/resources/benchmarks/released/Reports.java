import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerState;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.postgresql.ds.PGSimpleDataSource;

/** Takes orders for reports, and writes each in a task of db-scheduler, a page a minute. */
public final class Reports {
    private static final int PAGES = 45;
    private static final PGSimpleDataSource DATABASE = new PGSimpleDataSource();

    public static void main(String[] arguments) throws IOException {
        DATABASE.setUrl("jdbc:postgresql://db/postgres?user=postgres&socketTimeout=60");
        var task =
                Tasks.oneTime("report")
                        .execute((report, context) ->
                                write(report.getId(), context.getSchedulerState()));
        var scheduler = Scheduler.create(DATABASE, task).registerShutdownHook().build();
        scheduler.start();

        var server = HttpServer.create(new InetSocketAddress(8000), 0);
        server.createContext(
                "/reports",
                exchange -> {
                    try (exchange) {
                        String report = exchange.getRequestURI().getPath();
                        scheduler.schedule(task.instance(report), Instant.now());
                        exchange.sendResponseHeaders(204, -1);
                    }
                });
        server.start();
    }

    private static void write(String report, SchedulerState state) {
        String run = UUID.randomUUID().toString();
        try {
            for (int page = 0; page < PAGES; page++) {
                writePage(report, run, state);
                TimeUnit.MINUTES.sleep(1);
            }
        } catch (SQLException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void writePage(String report, String run, SchedulerState state)
            throws SQLException {
        try (var connection = DATABASE.getConnection();
                var insert = connection.prepareStatement("insert into pages values (?, ?, ?)")) {
            insert.setString(1, report);
            insert.setString(2, run);
            insert.setBoolean(3, state.isShuttingDown());
            insert.executeUpdate();
        }
    }
}
