
/// Answers lines of text with what a library says: a request a line, an answer a line. Each connection has a thread of its own, to which
/// libraries may give locks. Stands at the end of the source of every node program.
final class LinePort {
    /// The library, as one function.
    interface Library {
        /// @param words the rest of the request; null: absent
        /// @return what was seen: null for absent, a text, a number, a list; [#DONE] for nothing
        Object ask(String f, String[] words) throws Exception;

        /// The client whose requests this thread answered is gone.
        default void left() {}
    }

    /// The operation had no effect: a condition was not met.
    static final class Refused extends RuntimeException {}

    /// The operation certainly had no effect and never will have.
    static final class Failed extends RuntimeException {
        Failed(String why) {
            super(why);
        }
    }

    static final Object DONE = new Object();

    static void serve(String host, int port, Library library) throws java.io.IOException {
        try (var server = new java.net.ServerSocket(port, 100, java.net.InetAddress.getByName(host))) {
            while (true) {
                var client = server.accept();
                var thread = new Thread(() -> talk(client, library));
                thread.setDaemon(true);
                thread.start();
            }
        }
    }

    private static void talk(java.net.Socket client, Library library) {
        var utf8 = java.nio.charset.StandardCharsets.UTF_8;
        try (client;
                var in = new java.io.BufferedReader(new java.io.InputStreamReader(client.getInputStream(), utf8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] request = line.split(" ");
                String[] words = new String[request.length - 1];
                for (int i = 0; i < words.length; i++) {
                    words[i] = request[i + 1].equals("~") ? null : java.net.URLDecoder.decode(request[i + 1], utf8);
                }
                client.getOutputStream().write((answer(library, request[0], words) + "\n").getBytes(utf8));
            }
        } catch (java.io.IOException e) {
            // The client is gone.
        } finally {
            library.left();
        }
    }

    private static String answer(Library library, String f, String[] words) {
        try {
            Object seen = library.ask(f, words);
            if (seen == DONE) {
                return "ok";
            }
            if (seen instanceof java.util.Collection<?> list) {
                var line = new StringBuilder("list");
                list.forEach(element -> line.append(' ').append(word(element)));
                return line.toString();
            }
            return (seen instanceof Number ? "number " : "text ") + word(seen);
        } catch (Refused e) {
            return "refused";
        } catch (Failed e) {
            return "failed " + word(e.getMessage());
        } catch (Throwable e) {
            return "unknown " + word(e.toString());
        }
    }

    private static String word(Object value) {
        return value == null ? "~" : java.net.URLEncoder.encode(value.toString(), java.nio.charset.StandardCharsets.UTF_8);
    }
}
