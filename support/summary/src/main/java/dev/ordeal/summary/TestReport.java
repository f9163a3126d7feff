package dev.ordeal.summary;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// The XML report that Surefire or Failsafe has written for one test class.
///
/// @param module the name of the module's folder, followed by `/IT` for integration tests
/// @param testClass the simple name of the outermost class
record TestReport(String module, String testClass, double seconds, List<Test> tests) {
    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    /// @param reason the first line of the message; empty if the test has passed
    record Test(String testClass, String name, Outcome outcome, String reason) {}

    /// Reads the reports that were written since this time. The working directory must be the top of the checkout.
    static List<TestReport> readAllSince(Instant start) throws IOException {
        List<TestReport> reports = new ArrayList<>();
        for (String parent : List.of(".", "modules", "support")) {
            for (Path module : list(Path.of(parent), "*")) {
                for (Path folder : list(module.resolve("target"), "{surefire,failsafe}-reports")) {
                    String suffix = folder.endsWith("failsafe-reports") ? "/IT" : "";
                    for (Path file : list(folder, "TEST-*.xml")) {
                        if (!Files.getLastModifiedTime(file).toInstant().isBefore(start)) {
                            reports.add(read(module.getFileName() + suffix, file));
                        }
                    }
                }
            }
        }
        return reports;
    }

    /// Returns the tests of these reports that had this outcome.
    static List<Test> findTests(List<TestReport> reports, Outcome outcome) {
        return reports.stream()
                .flatMap(report -> report.tests.stream())
                .filter(test -> test.outcome == outcome)
                .toList();
    }

    private static List<Path> list(Path folder, String glob) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, glob)) {
            return StreamSupport.stream(entries.spliterator(), false).sorted().toList();
        }
    }

    private static TestReport read(String module, Path file) throws IOException {
        Element suite;
        try {
            suite =
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(file.toFile())
                            .getDocumentElement();
        } catch (SAXException | ParserConfigurationException e) {
            throw new IOException("cannot read " + file, e);
        }
        String testClass = suite.getAttribute("name").replaceAll("^.*\\.|\\$.*$", "");
        return new TestReport(
                module,
                testClass,
                Double.parseDouble(suite.getAttribute("time").replace(",", "")),
                findElements(suite, "testcase").stream()
                        .map(test -> readTest(testClass, test))
                        .toList());
    }

    private static Test readTest(String testClass, Element test) {
        String name = test.getAttribute("name");
        for (String tag : List.of("failure", "error", "skipped")) {
            List<Element> details = findElements(test, tag);
            if (!details.isEmpty()) {
                Outcome outcome = tag.equals("skipped") ? Outcome.SKIPPED : Outcome.FAILED;
                return new Test(testClass, name, outcome, readReason(details.getFirst()));
            }
        }
        return new Test(testClass, name, Outcome.PASSED, "");
    }

    private static String readReason(Element detail) {
        String message =
                detail.hasAttribute("message")
                        ? detail.getAttribute("message")
                        : detail.getTextContent();
        return message.strip()
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^(\\S*TestAbortedException: )?(Assumption failed: )?", "");
    }

    private static List<Element> findElements(Element parent, String tag) {
        NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(index -> (Element) nodes.item(index))
                .toList();
    }
}
