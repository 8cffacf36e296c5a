package io.culver.house;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Prints why tests have failed and what they have logged, as the build writes the logs of all tests
 * to files. It is run as source, so it can use nothing but the JDK.
 */
public final class FailedTests {
    /** A longer log loses its beginning. */
    static final int LINES = 200;

    private FailedTests() {}

    /** Takes directories with Surefire's reports anywhere below. They need not exist. */
    public static void main(String[] directories) throws IOException {
        for (String directory : directories) {
            if (Files.isDirectory(Path.of(directory))) {
                logs(Path.of(directory)).forEach(System.out::println);
            }
        }
    }

    static List<String> logs(Path reports) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(reports)) {
            for (Path report : files.filter(FailedTests::isReport).sorted().toList()) {
                try {
                    lines.addAll(logsIn(report));
                } catch (SAXException | ParserConfigurationException e) {
                    lines.add("Cannot read " + report + ": " + e.getMessage());
                }
            }
        }
        return lines;
    }

    private static boolean isReport(Path file) {
        return String.valueOf(file.getFileName()).matches("TEST-.*\\.xml");
    }

    private static List<String> logsIn(Path report)
            throws IOException, SAXException, ParserConfigurationException {
        NodeList tests =
                DocumentBuilderFactory.newDefaultInstance()
                        .newDocumentBuilder()
                        .parse(report.toFile())
                        .getElementsByTagName("testcase");
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < tests.getLength(); i++) {
            var test = (Element) tests.item(i);
            if (has(test, "failure") || has(test, "error")) {
                lines.addAll(logOf(test, report));
            }
        }
        return lines;
    }

    private static List<String> logOf(Element test, Path report) {
        String name = test.getAttribute("classname") + "." + test.getAttribute("name");
        List<String> log =
                Stream.of("system-out", "system-err")
                        .filter(stream -> has(test, stream))
                        .map(stream -> test.getElementsByTagName(stream).item(0).getTextContent())
                        .flatMap(String::lines)
                        .toList();
        List<String> lines = new ArrayList<>(List.of(name + " failed: " + reason(test)));
        int omitted = Math.max(0, log.size() - LINES);
        if (omitted > 0) {
            lines.add("    (" + omitted + " earlier lines are in " + report + ")");
        }
        log.subList(omitted, log.size()).forEach(line -> lines.add("    " + line));
        return lines;
    }

    /** The first line of the failure's message, or else its class. */
    private static String reason(Element test) {
        var failure =
                (Element)
                        test.getElementsByTagName(has(test, "failure") ? "failure" : "error")
                                .item(0);
        return failure.getAttribute("message")
                .lines()
                .findFirst()
                .orElse(failure.getAttribute("type"));
    }

    private static boolean has(Element test, String tag) {
        return test.getElementsByTagName(tag).getLength() > 0;
    }
}
