package dev.ordeal.cli.run;

import dev.ordeal.workloads.campaign.Shard;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

public record Seeds(long first, long last) {
    Seeds of(Shard shard) {
        Shard.Part part = shard.part(count(), "seeds");
        return new Seeds(first + part.from(), first + part.to() - 1);
    }

    public long count() {
        return last - first + 1;
    }

    public static final class Reader implements ITypeConverter<Seeds> {
        @Override
        public Seeds convert(String text) {
            String[] ends = text.split("\\.\\.", -1);
            try {
                long first = Long.parseLong(ends[0]);
                long last = ends.length == 1 ? first : Long.parseLong(ends[1]);
                if (ends.length <= 2 && first <= last) {
                    return new Seeds(first, last);
                }
            } catch (NumberFormatException e) {
                // The message below covers it.
            }
            throw new TypeConversionException(
                    "seeds are a number or a range such as 1..1000, not '" + text + "'");
        }
    }
}
