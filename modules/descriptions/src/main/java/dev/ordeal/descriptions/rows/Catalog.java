package dev.ordeal.descriptions.rows;

import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.descriptions.operations.Database.Driver;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What PostgreSQL or MySQL says about its tables.
record Catalog(Connection connection, Driver driver) {
    private static final int MAX_RANGES = 900;

    /// A row for each table that stores rows: its name, its quoted name and its activity; the same two names of the table of which it is a
    /// partition, or else its own; its oid; and whether that table has row-level security for this user.
    private static final String POSTGRESQL_TABLES =
            """
            with recursive
              named as (
                select c.oid, relkind, relispartition, relfilenode, format('%I.%I', nspname, relname) as quoted,
                  case nspname when 'public' then relname::text else nspname || '.' || relname end as name
                from pg_class c join pg_namespace n on n.oid = relnamespace
                where relkind in ('r', 'p') and nspname !~ '^pg_|^information_schema$'),
              tree(root, member) as (
                select oid, oid from named where not relispartition
                union all
                select root, inhrelid from tree join pg_inherits on inhparent = member join named on oid = inhrelid and relispartition)
            select t.name, t.quoted,
              case when current_setting('track_counts')::boolean
                then concat_ws(' ', t.relfilenode, pg_stat_get_tuples_inserted(t.oid), pg_stat_get_tuples_updated(t.oid), pg_stat_get_tuples_deleted(t.oid))
                else clock_timestamp()::text end,
              r.name, r.quoted, t.oid, row_security_active(r.oid)::text
            from tree join named t on t.oid = member join named r on r.oid = root
            where t.relkind = 'r' order by 1\
            """;

    private static final String MYSQL_TABLES =
            """
            select table_name, concat('`', replace(table_name, '`', '``'), '`'), concat_ws(' ', create_time, update_time, auto_increment)
            from information_schema.tables where table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by 1\
            """;

    private static final String POSTGRESQL_KEY =
            """
            select attname from pg_index join pg_attribute on attrelid = indrelid and attnum = any(indkey)
            where indisprimary and indrelid = ?::regclass order by attnum\
            """;

    private static final String MYSQL_KEY =
            """
            select column_name from information_schema.statistics
            where table_schema = database() and table_name = ? and index_name = 'PRIMARY' order by seq_in_index\
            """;

    /// The sequences of primary keys that can count that far, also in the columns that refer to them.
    private static final String POSTGRESQL_SEQUENCES =
            """
            select seqrelid::regclass::text, refobjid::regclass::text from pg_sequence
              join pg_depend on objid = seqrelid and classid = 'pg_class'::regclass and deptype in ('a', 'i')
              join pg_attribute on attrelid = refobjid and attnum = refobjsubid
              join pg_index on indrelid = attrelid and indisprimary and attnum = any(indkey)
            where atttypid in ('int4'::regtype, 'int8'::regtype) and seqincrement > 0 and seqmax > 1000000000
              and case when has_sequence_privilege(seqrelid, 'update') then coalesce(pg_sequence_last_value(seqrelid), 0) < 100000000 end
              and not exists (
                select from pg_constraint k join pg_attribute r on r.attrelid = k.conrelid and r.attnum = any(k.conkey)
                where k.confrelid = refobjid and r.atttypid = 'int2'::regtype)
            order by 1\
            """;

    private static final String MYSQL_SEQUENCES =
            """
            select concat('`', replace(table_name, '`', '``'), '`'), table_name from information_schema.columns
            where table_schema = database() and extra like '%auto_increment%' and column_key = 'PRI' and data_type in ('int', 'bigint')
              and table_name in (
                select table_name from information_schema.tables
                where table_schema = database() and table_type = 'BASE TABLE' and auto_increment < 100000000)
            order by 1\
            """;

    /// `select *` leaves out invisible columns.
    private static final String MYSQL_COLUMNS =
            """
            select concat('`', replace(column_name, '`', '``'), '`') from information_schema.columns
            where table_schema = database() and table_name = ? order by ordinal_position\
            """;

    /// @param quoted its name in a statement
    /// @param source what follows `from` in a query of its rows
    /// @param activity changes within some seconds of a write. It costs nothing to read, but may also change without one
    /// @param isHidden whether row-level security may hide some of its rows
    /// @param partitions their names; empty unless it is a partitioned table of PostgreSQL
    record Table(
            String name,
            String quoted,
            String source,
            String activity,
            boolean isHidden,
            List<String> partitions) {}

    /// A row of [#POSTGRESQL_TABLES].
    private record Partition(
            String name,
            String quoted,
            String activity,
            String rootName,
            String rootQuoted,
            String oid,
            boolean isHidden) {
        static Partition of(List<String> row) {
            return new Partition(
                    row.get(0),
                    row.get(1),
                    row.get(2),
                    row.get(3),
                    row.get(4),
                    row.get(5),
                    Boolean.parseBoolean(row.get(6)));
        }
    }

    /// Prepares a new connection. Each statement sees what is committed, and waits for no lock for long.
    void configure() throws SQLException {
        connection.setAutoCommit(true);
        if (driver == Driver.MARIADB) {
            execute("set session lock_wait_timeout = 2");
            // MySQL 8 would keep the activity for a day. MariaDB skips such a comment.
            execute("set session autocommit = 1 /*!80003 , information_schema_stats_expiry = 0 */");
        }
    }

    /// A partitioned table is one table, without its ignored partitions.
    ///
    /// @param isIgnored by the name of a table or a partition
    List<Table> tables(Predicate<String> isIgnored) throws SQLException {
        List<Table> tables = new ArrayList<>();
        if (driver == Driver.MARIADB) {
            query(MYSQL_TABLES)
                    .forEach(row ->
                            tables.add(
                                    new Table(
                                            row.get(0),
                                            row.get(1),
                                            row.get(1),
                                            row.get(2),
                                            false,
                                            List.of())));
        } else {
            Map<String, List<Partition>> byTable = new LinkedHashMap<>();
            query(POSTGRESQL_TABLES).stream()
                    .map(Partition::of)
                    .forEach(part ->
                            byTable.computeIfAbsent(part.rootName, first -> new ArrayList<>())
                                    .add(part));
            byTable.values().forEach(partitions -> tables.add(tableOf(partitions, isIgnored)));
        }
        tables.removeIf(table -> isIgnored.test(table.name));
        return tables;
    }

    private Table tableOf(List<Partition> partitions, Predicate<String> isIgnored) {
        Partition first = partitions.getFirst();
        if (first.name.equals(first.rootName)) {
            return new Table(
                    first.name,
                    first.quoted,
                    "only " + first.quoted,
                    first.activity,
                    first.isHidden,
                    List.of());
        }
        String ignored =
                partitions.stream()
                        .filter(part -> isIgnored.test(part.name))
                        .map(Partition::oid)
                        .collect(Collectors.joining(", "));
        return new Table(
                first.rootName,
                first.rootQuoted,
                first.rootQuoted
                        + (ignored.isEmpty()
                                ? ""
                                : " where tableoid not in (%s)".formatted(ignored)),
                partitions.stream().map(Partition::activity).collect(Collectors.joining(" ")),
                first.isHidden,
                partitions.stream().map(Partition::name).toList());
    }

    /// False if a policy fails for this user, as one does that needs a setting of the application's session.
    boolean isReadable(Table table) throws SQLException {
        try {
            return !table.isHidden || countRows(table, 1) >= 0;
        } catch (SQLException e) {
            if (connection.isClosed()) {
                throw e;
            }
            return false;
        }
    }

    /// Empty if the table has none.
    List<String> primaryKey(Table table) throws SQLException {
        return (driver == Driver.POSTGRESQL
                        ? query(POSTGRESQL_KEY, table.quoted)
                        : query(MYSQL_KEY, table.name))
                .stream().map(List::getFirst).toList();
    }

    /// It stops counting at the limit.
    int countRows(Table table, int limit) throws SQLException {
        return Integer.parseInt(
                query(
                                "select count(*) from (select 1 from %s limit %s) t"
                                        .formatted(table.source, limit))
                        .getFirst()
                        .getFirst());
    }

    /// For each table a text that changes with its rows. The server scans them, but sends none.
    List<String> checksums(List<Table> tables) throws SQLException {
        if (tables.isEmpty()) {
            return List.of();
        }
        String statement =
                driver == Driver.POSTGRESQL
                        ? IntStream.range(0, tables.size())
                                .mapToObj(i ->
                                        "select %s, sum(hashtextextended(ctid::text || xmin::text, tableoid::bigint)) from %s"
                                                .formatted(i, tables.get(i).source))
                                .collect(Collectors.joining(" union all ", "", " order by 1"))
                        : tables.stream()
                                .map(Table::quoted)
                                .collect(Collectors.joining(", ", "checksum table ", ""));
        return query(statement).stream().map(List::getLast).toList();
    }

    /// @param primaryKey as [#primaryKey] gives it
    TableRows rows(Table table, List<String> primaryKey) throws SQLException {
        String columns =
                driver == Driver.POSTGRESQL
                        ? "*"
                        : query(MYSQL_COLUMNS, table.name).stream()
                                .map(List::getFirst)
                                .collect(Collectors.joining(", "));
        try (Statement select = connection.createStatement()) {
            return TableRows.read(
                    select.executeQuery("select %s from %s".formatted(columns, table.source)),
                    primaryKey);
        }
    }

    /// Gives each table its own range of ids, so that an id can be recognized wherever it stands, also within a text.
    ///
    /// @return the tables, in the order of their ranges
    List<String> spreadIds() throws SQLException {
        List<List<String>> sequences =
                query(driver == Driver.POSTGRESQL ? POSTGRESQL_SEQUENCES : MYSQL_SEQUENCES).stream()
                        .limit(MAX_RANGES)
                        .toList();
        for (int i = 0; i < sequences.size(); i++) {
            long first = RowsRead.FIRST_ID + i * RowsRead.IDS_PER_TABLE;
            String name = sequences.get(i).getFirst();
            try {
                if (driver == Driver.POSTGRESQL) {
                    var _ = query("select setval(?::regclass, %s, false)".formatted(first), name);
                } else {
                    execute("alter table %s auto_increment = %s".formatted(name, first));
                }
            } catch (SQLException e) {
                // The ids of this table stay small. They are then noise, which the summary lists.
            }
        }
        return sequences.stream().map(sequence -> sequence.getLast().replace("\"", "")).toList();
    }

    private void execute(String statement) throws SQLException {
        try (Statement plain = connection.createStatement()) {
            plain.execute(statement);
        }
    }

    private List<List<String>> query(String statement, String... parameters) throws SQLException {
        try (PreparedStatement prepared = connection.prepareStatement(statement)) {
            for (int i = 0; i < parameters.length; i++) {
                prepared.setString(i + 1, parameters[i]);
            }
            List<List<String>> rows = new ArrayList<>();
            ResultSet result = prepared.executeQuery();
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(String.valueOf(result.getString(column)));
                }
                rows.add(row);
            }
            return rows;
        }
    }
}
