package dev.ordeal.workloads.cli.run;

import java.io.IOException;
import java.nio.file.Path;

/// The application `lists.py`, with one of its bugs.
final class Lists {
    private Lists() {}

    static DescribedService in(Path directory, String bug) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "lists.py",
                """
                name: lists
                services:
                  store: {start: [python3, lists.py, store, "{data}", BUG], ports: [7000]}
                  web: {start: [python3, lists.py, web, "{data}", BUG], ports: {client: 8000}, after: [store]}
                  worker: {start: [python3, lists.py, worker, "{data}", BUG], after: [store]}
                outside:
                  mail.example:
                    mails: {http: POST /send, answer: []}
                operations:
                  add: {http: "POST /{key}", body: ["{value}"]}
                checks:
                  no element is lost: {each: add, http: "GET /{key}", where: {/: "{value}"}, wait: false}
                """
                        .replace("BUG", bug));
        return service;
    }
}
