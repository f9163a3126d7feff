package dev.ordeal.cli.terminal;

import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.campaign.ShardFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The option `--shard`: the part of the work that this process does.
public final class ShardOption {
    @Option(
            names = "--shard",
            paramLabel = "N/M",
            converter = Reader.class,
            description =
                    "Run only part N of M, and write its results to results/shards for ordeal merge. With auto/M or auto, the part is read from the environment of a parallel job. See docs/reference/several-machines.md.")
    private @Nullable Shard shard;

    static final class Reader implements ITypeConverter<Shard> {
        @Override
        public Shard convert(String text) {
            try {
                return Shard.of(text, System.getenv());
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        }
    }

    public boolean isGiven() {
        return shard != null;
    }

    /// The only one of 1 if the option is not given.
    public Shard orWhole() {
        return shard == null ? Shard.WHOLE : shard;
    }

    /// Whether this process does the first part, or all.
    public boolean isFirst() {
        return shard == null || shard.number() == 1;
    }

    /// The part of the work that this process does.
    public <T> T of(T work, BiFunction<T, Shard, T> divided) {
        Shard given = shard;
        return given == null ? work : WrongArgument.ifRefused(() -> divided.apply(work, given));
    }

    public static Path folder(Path results) {
        return results.resolve("shards");
    }

    /// The file's name begins with the title, which is the same for all shards of the campaign.
    public void write(
            String command, Object work, Object found, Path folder, String title, PrintWriter out) {
        if (shard == null) {
            return;
        }
        PrivateFolders.createIn(folder, folder(folder));
        try {
            ShardFile file = ShardFile.of(command, shard, work, found);
            out.println("shard %s: %s".formatted(shard, file.write(folder(folder), title)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
