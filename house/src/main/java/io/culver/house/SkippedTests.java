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
 * Fails for each skipped test that {@code .ci/skips} does not explain. It is run as source, so it
 * can use nothing but the JDK.
 */
public final class SkippedTests {
    private SkippedTests() {}

    /** Takes the list, and a directory with reports of Surefire or JUnit anywhere below. */
    public static void main(String[] arguments) throws IOException {
        List<String> unexplained =
                unexplained(Files.readAllLines(Path.of(arguments[0])), Path.of(arguments[1]));
        if (!unexplained.isEmpty()) {
            System.out.println(
                    "These tests were skipped. Install what they need, or explain them in "
                            + arguments[0]
                            + ":");
            unexplained.forEach(it -> System.out.println("    " + it));
            System.exit(1);
        }
    }

    static List<String> unexplained(List<String> list, Path reports) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(reports)) {
            for (Path report : files.filter(SkippedTests::isReport).sorted().toList()) {
                try {
                    lines.addAll(unexplainedIn(report, list));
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

    private static List<String> unexplainedIn(Path report, List<String> list)
            throws IOException, SAXException, ParserConfigurationException {
        NodeList skips =
                DocumentBuilderFactory.newDefaultInstance()
                        .newDocumentBuilder()
                        .parse(report.toFile())
                        .getElementsByTagName("skipped");
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < skips.getLength(); i++) {
            var skip = (Element) skips.item(i);
            var test = (Element) skip.getParentNode();
            String type = test.getAttribute("classname").replaceFirst(".*\\.", "");
            String reason = reason(skip);
            if (list.stream()
                    .filter(it -> !it.startsWith("#"))
                    .noneMatch((type + " " + reason)::matches)) {
                lines.add(type + "." + test.getAttribute("name") + ": " + reason);
            }
        }
        return lines;
    }

    /** A disabled test has a message, and a failed assumption a stack trace. */
    private static String reason(Element skip) {
        String text = skip.getAttribute("message") + "\n" + skip.getTextContent();
        return text.strip()
                .lines()
                .findFirst()
                .orElse("no reason")
                .replaceFirst("^(\\S+TestAbortedException: )?(Assumption failed: )?", "");
    }
}
