package dev.ordeal.systems.rows;

import dev.ordeal.checker.serial.RowsRead;
import dev.ordeal.systems.operations.Database.Driver;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What PostgreSQL or MySQL says about its tables.
record Catalog(Connection connection, Driver driver) {
    private static final int MAX_RANGES = 900;

    private static final String POSTGRESQL_TABLES =
            """
            select case nspname when 'public' then relname::text else nspname || '.' || relname end, format('%I.%I', nspname, relname),
              case when current_setting('track_counts')::boolean
                then concat_ws(' ', relfilenode, pg_stat_get_tuples_inserted(c.oid), pg_stat_get_tuples_updated(c.oid), pg_stat_get_tuples_deleted(c.oid))
                else clock_timestamp()::text end
            from pg_class c join pg_namespace n on n.oid = relnamespace
            where relkind = 'r' and nspname !~ '^pg_|^information_schema$' order by 1\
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

    /// @param quoted its name in a statement
    /// @param activity changes within some seconds of a write. It costs nothing to read, but may also change without one
    record Table(String name, String quoted, String activity) {}

    /// Prepares a new connection. Each statement sees what is committed, and waits for no lock for long.
    void configure() throws SQLException {
        connection.setAutoCommit(true);
        if (driver == Driver.MARIADB) {
            execute("set session lock_wait_timeout = 2");
            // MySQL 8 would keep the activity for a day. MariaDB skips such a comment.
            execute("set session autocommit = 1 /*!80003 , information_schema_stats_expiry = 0 */");
        }
    }

    List<Table> tables() throws SQLException {
        return query(driver == Driver.POSTGRESQL ? POSTGRESQL_TABLES : MYSQL_TABLES).stream()
                .map(row -> new Table(row.get(0), row.get(1), row.get(2)))
                .toList();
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
                                        .formatted(table.quoted, limit))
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
                                        "select %s, sum(hashtextextended(ctid::text || xmin::text, 0)) from only %s"
                                                .formatted(i, tables.get(i).quoted))
                                .collect(Collectors.joining(" union all ", "", " order by 1"))
                        : tables.stream()
                                .map(Table::quoted)
                                .collect(Collectors.joining(", ", "checksum table ", ""));
        return query(statement).stream().map(List::getLast).toList();
    }

    String selectAll(Table table) {
        return "select * from " + (driver == Driver.POSTGRESQL ? "only " : "") + table.quoted;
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
                    var unused =
                            query("select setval(?::regclass, %s, false)".formatted(first), name);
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
