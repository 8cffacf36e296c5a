package io.culver.house;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/**
 * Prints the end of the log of {@code .ci/run}: where the time went. It is run as source, so it can
 * use nothing but the JDK.
 */
public final class TestTimes {
    private static final int SLOWEST = 20;
    private static final int README_SECONDS = 10;
    private static final String README = "readme";

    /** The run of one test class in one step of {@code .ci/run}. */
    private record Run(String step, String name, double seconds) {
        String line() {
            return String.format(Locale.ROOT, "%6.0f s  %s (%s)", seconds, name, step);
        }
    }

    private TestTimes() {}

    /** Takes a directory that has one for each step, with Surefire's reports anywhere below. */
    public static void main(String[] arguments) throws IOException {
        report(Path.of(arguments[0])).forEach(System.out::println);
    }

    static List<String> report(Path reports) throws IOException {
        List<String> lines = new ArrayList<>();
        List<Run> runs = new ArrayList<>();
        try (Stream<Path> files = Files.walk(reports)) {
            for (Path file : files.filter(TestTimes::isReport).sorted().toList()) {
                try {
                    runs.add(read(reports.relativize(file).getName(0).toString(), file));
                } catch (SAXException | ParserConfigurationException | NumberFormatException e) {
                    lines.add("Cannot read " + file + ": " + e.getMessage());
                }
            }
        }
        runs.sort(Comparator.comparingDouble(Run::seconds).reversed());
        section(lines, "The slowest test classes:", runs.stream().limit(SLOWEST).map(Run::line));
        section(
                lines,
                "Above ten seconds in ./mvnw verify; make them faster, or tag them \"slow\":",
                runs.stream()
                        .filter(it -> it.step().equals(README) && it.seconds() > README_SECONDS)
                        .map(Run::line));
        return lines;
    }

    private static boolean isReport(Path file) {
        return String.valueOf(file.getFileName()).matches("TEST-.*\\.xml");
    }

    private static Run read(String step, Path file)
            throws IOException, SAXException, ParserConfigurationException {
        Element suite =
                DocumentBuilderFactory.newDefaultInstance()
                        .newDocumentBuilder()
                        .parse(file.toFile())
                        .getDocumentElement();
        return new Run(
                step, suite.getAttribute("name"), Double.parseDouble(suite.getAttribute("time")));
    }

    private static void section(List<String> lines, String title, Stream<String> entries) {
        List<String> found = entries.toList();
        if (!found.isEmpty()) {
            lines.add(title);
            lines.addAll(found);
        }
    }
}
