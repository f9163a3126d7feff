package dev.ordeal.checker.formats;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.history.FieldNames;
import dev.ordeal.checker.history.ForeignFormats;
import dev.ordeal.checker.history.Formats;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.Import;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The list of this jar's formats. The judge finds it with `ServiceLoader`.
public final class KnownFormats implements ForeignFormats {
    @Override
    public List<HistoryFormat> formats() {
        return List.of(
                new EdnFormat("porcupine-kv", true),
                new EtcdFormat("etcd"),
                new EdnFormat("jepsen-edn", false),
                new JepsenJsonFormat("jepsen-json"),
                new TipocketFormat("tipocket"),
                new OperationsFormat("operations"),
                Formats.JSONL,
                new LogFormat("jepsen-txt", false),
                new LogFormat("jepsen-log", true));
    }

    @Override
    public String tableHeader(String head) {
        return Table.names(head);
    }

    @Override
    public void writeRows(BufferedReader table, String header, Writer objects) throws IOException {
        Table.write(table, header, objects);
    }

    @Override
    public Function<Map<String, @Nullable Object>, Origin> origins() {
        Envelope envelope = new Envelope();
        Operations words = new Operations(Import.USUAL);
        return object -> {
            Map<String, @Nullable Object> fields = FieldNames.plain(object);
            return new Origin(envelope.client(fields), words.key(fields), envelope.time(fields));
        };
    }

    @Override
    public boolean haveSameRole(String name, String other) {
        return name.equals(other)
                || Stream.concat(Envelope.ROLES.stream(), Operations.ROLES.stream())
                        .anyMatch(
                                role -> Fields.matches(name, role) && Fields.matches(other, role));
    }
}
