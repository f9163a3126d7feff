package com.example;

import java.io.*;
import java.net.*;
import java.nio.file.*;

public class Memo {
    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[1], "memo");
        try (ServerSocket server = new ServerSocket(Integer.parseInt(arguments[0]))) {
            while (true) {
                try (Socket client = server.accept()) {
                    String written = new BufferedReader(new InputStreamReader(client.getInputStream())).readLine();
                    if (written != null && !written.isEmpty()) Files.writeString(file, written);
                    String value = Files.exists(file) ? Files.readString(file) : "";
                    client.getOutputStream().write((value + "\n").getBytes());
                }
            }
        }
    }
}
