package io.culver.imap;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.protocol.LoginConfig;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares imap-compliance.md and imap-tests.md with the server and the tests. */
class ComplianceTest {

    private static final Path PROJECT = Path.of("..");
    private static final Path SOURCES = Path.of("src/main/java/io/culver/imap");
    private static final Path TRANSCRIPTS = Path.of("src/test/transcripts");
    private static final Pattern CITATION =
            Pattern.compile("\\b[Rr]ules? ((?:[A-M]\\d{1,2})(?:(?:, | and )[A-M]\\d{1,2})*)");
    private static final Pattern RULE = Pattern.compile("[A-M]\\d{1,2}");
    private static final List<String> BASE = List.of("IMAP4rev1", "IMAP4rev2");

    private final List<List<String>> rows = rows(PROJECT.resolve("docs/internals/imap-tests.md"));
    private final List<List<String>> documented =
            rows(PROJECT.resolve("docs/reference/imap-compliance.md"));

    /** The cells of all tables. */
    private static List<List<String>> rows(Path document) {
        return lines(document).stream()
                .filter(line -> line.startsWith("| "))
                .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
                .map(cells -> cells.subList(1, cells.size() - 1))
                .toList();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Rule L18. */
    @Test
    void announcedCapabilitiesAreThoseListed(@TempDir Path folder) throws Exception {
        Set<String> announced = announced(folder);
        BASE.forEach(announced::remove);
        Set<String> listed =
                extensions(documented)
                        .filter(row -> !row.getLast().startsWith("By configuration"))
                        .map(row -> unquoted(row.getFirst()))
                        .collect(toCollection(TreeSet::new));
        assertEquals(listed, announced);
    }

    private static Set<String> announced(Path folder) throws Exception {
        Offers offers = Offers.of(folder);
        Set<String> all = new TreeSet<>(offers.plain());
        all.addAll(offers.encrypted());
        all.addAll(offers.loggedIn());
        return all;
    }

    /** Rule L19. */
    @Test
    void capabilitiesDifferByLoginOnlyInThoseForLogin(@TempDir Path folder) throws Exception {
        Offers offers = Offers.of(folder);
        assertEquals(
                Set.of("STARTTLS", "LOGINDISABLED"), onlyIn(offers.plain(), offers.loggedIn()));
        assertEquals(
                Set.of("COMPRESS=DEFLATE", "UNAUTHENTICATE"),
                onlyIn(offers.loggedIn(), offers.plain()));
        assertEquals(
                LoginConfig.MECHANISMS.stream()
                        .filter(name -> !name.equals("EXTERNAL")) // needs a client certificate
                        .map(name -> "AUTH=" + name)
                        .collect(toSet()),
                onlyIn(offers.encrypted(), offers.loggedIn()));
        assertEquals(
                Set.of("COMPRESS=DEFLATE", "UNAUTHENTICATE"),
                onlyIn(offers.loggedIn(), offers.encrypted()));
    }

    private static Set<String> onlyIn(List<String> first, List<String> second) {
        return first.stream()
                .filter(atom -> !second.contains(atom))
                .collect(toCollection(TreeSet::new));
    }

    /** The capabilities announced before TLS, between TLS and login, and after login. */
    private record Offers(List<String> plain, List<String> encrypted, List<String> loggedIn) {

        static Offers of(Path folder) throws Exception {
            try (var host = new CulverHost(Optional.of(ScratchCertificate.in(folder)));
                    ImapClient client = host.connect()) {
                client.read();
                host.newAccount();
                List<String> plain = capabilities(client);
                client.startTlsTrustingAll();
                List<String> encrypted = capabilities(client);
                host.login(client);
                return new Offers(plain, encrypted, capabilities(client));
            }
        }
    }

    /** Returns the announced capabilities, without numbers after "=". */
    private static List<String> capabilities(ImapClient client) {
        Response response = client.command("CAPABILITY").orThrow();
        String[] atoms = response.untagged().getFirst().text().split(" ");
        return Stream.of(atoms)
                .skip(2)
                .map(atom -> atom.replaceFirst("^(\\w+)=\\d+$", "$1="))
                .toList();
    }

    @Test
    void everyExtensionHasItsPackageAndItsTranscripts() throws IOException {
        assertEquals(
                extensions(documented).map(List::getFirst).toList(),
                extensions(rows).map(List::getFirst).toList());
        List<String> missing = new ArrayList<>();
        extensions(rows)
                .forEach(row -> {
                    check(row, 1, name -> isFolder(SOURCES, name.replace('.', '/')), missing);
                    check(row, 2, name -> isFolder(TRANSCRIPTS, name), missing);
                });
        assertEquals(List.of(), missing);
        Set<String> listed =
                extensions(rows)
                        .map(row -> unquoted(row.get(1)))
                        .collect(toCollection(TreeSet::new));
        try (Stream<Path> packages = Files.list(SOURCES.resolve("extension"))) {
            Set<String> unlisted =
                    packages.map(path -> "extension." + path.getFileName())
                            .filter(name -> !listed.contains(name))
                            .collect(toCollection(TreeSet::new));
            assertEquals(Set.of(), unlisted);
        }
    }

    private static void check(
            List<String> row, int column, Predicate<String> exists, List<String> missing) {
        if (!exists.test(unquoted(row.get(column)))) {
            missing.add(row.toString());
        }
    }

    private static boolean isFolder(Path parent, String name) {
        return Files.isDirectory(parent.resolve(name));
    }

    private static Stream<List<String>> extensions(List<List<String>> rows) {
        return rows.stream().filter(row -> row.getFirst().startsWith("`"));
    }

    private static String unquoted(String cell) {
        return cell.replace("`", "");
    }

    @Test
    void everyRuleHasATestOrAReason() {
        Map<String, Set<String>> citations = citations();
        List<String> faults = new ArrayList<>();
        Set<String> listed = new TreeSet<>();
        for (List<String> row : rows) {
            String rule = row.getFirst();
            if (RULE.matcher(rule).matches()) {
                assertTrue(listed.add(rule), rule + " is listed twice");
                boolean isReasoned = !row.getLast().isEmpty();
                if (isReasoned == citations.containsKey(rule)) {
                    faults.add(rule + (isReasoned ? " is excused and tested" : " is not tested"));
                }
            }
        }
        citations.keySet().stream()
                .filter(rule -> !listed.contains(rule))
                .forEach(rule -> faults.add(rule + " is cited and not listed"));
        assertEquals(List.of(), faults);
    }

    /** The tests that cite each rule. */
    private static Map<String, Set<String>> citations() {
        Map<String, Set<String>> citations = new TreeMap<>();
        for (Path file : tests()) {
            Matcher citation = CITATION.matcher(String.join("\n", lines(file)));
            while (citation.find()) {
                RULE.matcher(citation.group(1))
                        .results()
                        .forEach(rule ->
                                citations
                                        .computeIfAbsent(rule.group(), _ -> new TreeSet<>())
                                        .add(file.toString()));
            }
        }
        return citations;
    }

    /** Leaves out the builds' directories, where other tests delete files meanwhile. */
    private static List<Path> tests() {
        try (Stream<Path> modules = Files.list(PROJECT)) {
            return modules.map(it -> it.resolve("src/test"))
                    .filter(Files::isDirectory)
                    .flatMap(it -> testsIn(it).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> testsIn(Path sources) {
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(ComplianceTest::isTest).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isTest(Path file) {
        String path = file.toString();
        return path.endsWith(".imap") || path.endsWith(".java");
    }
}
