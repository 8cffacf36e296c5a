package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each section of the two RFCs with a MUST for servers is cited by a test. */
class JmapRequirementsTest {
    @ParameterizedTest
    @CsvSource({
        "8620, 1.2 1.3 1.4 1.5 1.6.2 1.6.3 1.7 1.8 2 3.1 3.3 3.4 3.5 3.6.1 3.6.2 3.7 3.9 3.10",
        "8620, 5.1 5.2 5.3 5.4 5.5 5.6 6 6.1 6.2 7.1 7.2 7.2.1 7.2.2 7.3 8.1 8.3 8.5 8.6",
        "8621, 1.3.1 1.3.2 1.4 1.5 2 2.2 2.3 3 4.1.1 4.1.2.1 4.1.2.2 4.1.2.3 4.1.2.4 4.1.3 4.1.4 4.2",
        "8621, 4.4.1 4.4.2 4.6 4.8 4.9 5 6 7 7.3 7.5 8 8.1 9.5 9.6"
    })
    void sectionsAreCited(int rfc, String sections) throws IOException {
        List<String> missing = new ArrayList<>(List.of(sections.split(" ", -1)));
        try (DirectoryStream<Path> tests =
                Files.newDirectoryStream(
                        Path.of("src/test/java/io/culver/standalone/http"),
                        "Jmap*{Test,IT}.java")) {
            for (Path it : tests) {
                Pattern.compile("RFC " + rfc + "((?:,? §\\d+(?:\\.\\d+)*)+)")
                        .matcher(Files.readString(it).replaceAll("\\n *\\*", ""))
                        .results()
                        .forEach(cited ->
                                missing.removeAll(List.of(cited.group(1).split(",? §", -1))));
            }
        }
        assertEquals(List.of(), missing);
    }
}
