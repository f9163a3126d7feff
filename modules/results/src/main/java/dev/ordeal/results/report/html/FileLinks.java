package dev.ordeal.results.report.html;

import static dev.ordeal.results.page.HtmlPage.link;

import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.ReportedRun;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/// The row of links at the top of a report. The history and the logs are in the page itself, with their secrets masked. The page shows
/// the links to their [raw files][dev.ordeal.results.page.RawFiles] only where those exist.
final class FileLinks {
    private FileLinks() {}

    static String html(ReportedRun run, RunDirectory directory) {
        List<String> links = new ArrayList<>();
        if (run.data().hasEvents()) {
            links.add(link("#kinds=operation,fault", "History"));
            // The logs of simulated nodes are their messages.
            String logs = run.data().logLines().lines().isEmpty() ? "message" : "log";
            links.add(link("#kinds=" + logs + ",fault,node", "Logs"));
        }
        links.add(link("#facts", "The run"));
        if (Files.exists(directory.bugReport())) {
            links.add(link("finding.md", "finding.md"));
        }
        List<String> raw = new ArrayList<>(List.of(link("history.jsonl", "history.jsonl")));
        if (Files.exists(directory.plan())) {
            raw.add(link("plan.json", "plan.json"));
        }
        for (String node : directory.nodeNames()) {
            if (directory.node(node).resolve("node.log").toFile().length() > 0) {
                raw.add(link("nodes/" + HtmlPage.urlEncode(node) + "/node.log", "log of " + node));
            }
        }
        return "<nav class=\"files\" aria-label=\"This run\">%s<template id=\"raw\"><span>Raw files, not masked:</span> %s</template></nav>"
                .formatted(String.join(" ", links), String.join(" ", raw));
    }
}
