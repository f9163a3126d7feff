import java.util.List;

/// A library that answers in each way there is.
public final class Node {
    public static void main(String[] args) throws Exception {
        LinePort.serve(args[0], Integer.parseInt(args[1]), (f, words) ->
            switch (f) {
                case "read" -> words[0].equals("list") ? List.of("a b", "~", "") : words[0].equals("absent") ? null : words[0];
                case "write" -> LinePort.DONE;
                case "generate" -> 7L;
                case "cas" -> {
                    if (words[1] == null && words[2].equals("new")) {
                        throw new LinePort.Refused();
                    }
                    throw new LinePort.Failed("not so");
                }
                case "status" -> List.of(args[2]);
                default -> throw new IllegalStateException("broken: " + f);
            });
    }
}
