package com.example;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

public record StoreClient(String address) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    public String get(String key) throws IOException, InterruptedException {
        String value = HTTP.send(to(key).build(), BodyHandlers.ofString()).body();
        return value.isEmpty() ? null : value;
    }

    public void put(String key, String value) throws IOException, InterruptedException {
        HTTP.send(to(key).PUT(BodyPublishers.ofString(value)).build(), BodyHandlers.discarding());
    }

    private HttpRequest.Builder to(String key) {
        return HttpRequest.newBuilder(URI.create("http://" + address + "/" + key));
    }
}
