package dev.ordeal.virtual.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Sends the captured traffic of all protocols between two nodes, for [DecodingTest].
public final class DecodedPrograms extends InSimulation {
    public static void main(String[] args) throws Exception {
        run(new DecodedPrograms(), args[0]);
    }

    public void decoded() throws IOException {
        sim().world.net.traffic.record();
        plain();
    }

    @SuppressWarnings("AddressSelection") // names have one address each
    public void plain() throws IOException {
        List<List<String>> captures = new ArrayList<>();
        try (Stream<Path> files =
                Files.list(Path.of("src/test/resources/dev/ordeal/virtual/protocol"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".traffic")).sorted().toList()) {
                captures.add(Files.readAllLines(file));
            }
        }
        start(
                sim().node("server"),
                () -> {
                    try (ServerSocket server = new ServerSocket(7000)) {
                        for (List<String> capture : captures) {
                            play(capture, "<", server.accept());
                        }
                    }
                });
        start(
                sim().node("client"),
                () -> {
                    for (List<String> capture : captures) {
                        play(capture, ">", new Socket("server", 7000));
                    }
                });
    }

    private void play(List<String> capture, String side, Socket socket) throws IOException {
        try (socket) {
            for (String line : capture) {
                byte[] bytes =
                        URLDecoder.decode(line.substring(2), ISO_8859_1).getBytes(ISO_8859_1);
                if (line.startsWith(side)) {
                    socket.getOutputStream().write(bytes);
                } else {
                    socket.getInputStream().skipNBytes(bytes.length);
                }
            }
        }
        say(System.nanoTime() + " " + sim().world.trace() + " " + new Random().nextLong());
    }
}
