package com.example;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A format of another jar: `CLIENT;FUNCTION;KEY;VALUE`, one operation after the other.
public final class SemicolonFormat implements HistoryFormat {
    @Override
    public String name() {
        return "semicolons";
    }

    @Override
    public boolean recognizes(Beginning file) {
        return file.firstLine().equals("client;function;key;value");
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        HistoryBuilder history = new HistoryBuilder();
        long time = 0;
        for (String line : Files.readAllLines(file).subList(1, 4)) {
            String[] fields = line.split(";");
            Result value = new Result.Value(fields[3]);
            boolean reads = fields[1].equals("read");
            Result argument = reads ? new Result.Unknown() : value;
            history.invoke(time++, fields[0], fields[1], fields[2], argument, null, null);
            history.ok(time++, fields[0], reads ? value : new Result.Unknown());
        }
        return history.build();
    }
}
