package notices;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Writes the notices of all that the packages contain, and fails if a licence text is missing. Only
 * the packaging runs it, from this source, so that other builds need not compile it.
 */
final class Notices {
    private static final Pattern LEGAL =
            Pattern.compile("(?i)[^.]*(licen[cs]e|notice|copying)(?!.*\\.xsb$).*");
    private static final Pattern LICENCE =
            Pattern.compile("(?i)(licen[cs]e|copying)(\\.txt|\\.md)?");
    private static final Pattern NATIVE = Pattern.compile(".*\\.(so|dll|dylib|jnilib)");
    private static final String INTRODUCTION =
            """
            Third-party notices

            Culver's own licence is in the file LICENSE. The packages also contain the works below. Each names its
            licences and notices by their numbers in the second half of this file.

            The source of each library is at Maven Central, https://repo.maven.apache.org/maven2/, under the name given
            here. The packaging removes signatures and the native code of other platforms from some jars, and raises
            the class file version in that of picocli.
            """;

    private final Path folder;
    private final List<Row> rows = new ArrayList<>();
    private final Set<Row> unusedRows = new LinkedHashSet<>();
    private final Set<Path> unlistedJars = new TreeSet<>();
    private final Map<String, Integer> texts = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final StringBuilder out = new StringBuilder(INTRODUCTION);

    /** A line of {@code libraries.txt}. */
    private record Row(String library, String kind, String text, String what) {}

    private Notices(Path folder, Path jars) throws IOException {
        this.folder = folder;
        for (String line : Files.readAllLines(folder.resolve("libraries.txt"))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] words = line.split(" +", 4);
                rows.add(new Row(words[0], words[1], words[2], words.length > 3 ? words[3] : ""));
            }
        }
        unusedRows.addAll(rows);
        try (Stream<Path> all = Files.list(jars)) {
            all.forEach(unlistedJars::add);
        }
    }

    /**
     * @param arguments the folder of {@code libraries.txt}, the SBOM, the folder of the jars, the
     *     runtime's folder {@code legal}, and the file to write
     */
    public static void main(String[] arguments) throws IOException {
        var notices = new Notices(Path.of(arguments[0]), Path.of(arguments[2]));
        notices.addJava(Path.of(arguments[3]));
        notices.addLibraries(new ObjectMapper().readTree(Path.of(arguments[1]).toFile()));
        if (!notices.faults.isEmpty()) {
            notices.faults.forEach(it -> System.err.println("deploy/notices/libraries.txt: " + it));
            System.exit(1);
        }
        notices.addTexts();
        Files.writeString(Path.of(arguments[4]), notices.out);
    }

    private void addJava(Path legal) throws IOException {
        var release = new Properties();
        try (var in =
                Files.newBufferedReader(Path.of(System.getProperty("java.home"), "release"))) {
            release.load(in);
        }
        String source = release.getProperty("SOURCE_REPO", System.getProperty("java.vendor.url"));
        out.append(
                "\nJava " + Runtime.version() + " of " + System.getProperty("java.vendor") + "\n");
        out.append("  source: " + source.replace("\"", "") + "\n");
        Set<Integer> named = new TreeSet<>();
        try (Stream<Path> all = Files.walk(legal)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                String text = decode(Files.readAllBytes(file));
                if (named.add(number(text))) { // each module repeats the licence
                    refer(legal.relativize(file).toString(), text);
                }
            }
        }
        if (named.isEmpty()) {
            faults.add("the Java runtime has no licence text in " + legal);
        }
    }

    private void addLibraries(JsonNode sbom) throws IOException {
        Map<String, JsonNode> byName = new TreeMap<>();
        for (JsonNode it : sbom.path("components")) {
            byName.put(name(it) + ":" + it.path("version").asString(), it);
        }
        for (var library : byName.entrySet()) {
            addLibrary(library.getKey(), library.getValue());
        }
        unlistedJars.forEach(it -> faults.add(it.getFileName() + " is not in the SBOM"));
        unusedRows.forEach(it -> faults.add(it.library + " is no library: remove its lines"));
    }

    private static String name(JsonNode library) {
        return library.path("group").asString() + ":" + library.path("name").asString();
    }

    private void addLibrary(String title, JsonNode library) throws IOException {
        String group = library.path("group").asString();
        List<Row> listed =
                rows.stream()
                        .filter(it -> it.library.equals(group) || it.library.equals(name(library)))
                        .toList();
        listed.forEach(unusedRows::remove);
        List<Path> jars = takeJars(library);
        boolean isCulver = group.equals("io.culver");
        if (isCulver && listed.isEmpty()) {
            return;
        }
        out.append("\n" + title + "\n");
        Contents contents = Contents.of(jars);
        boolean isApache = library.path("licenses").findValuesAsString("id").contains("Apache-2.0");
        boolean hasText = isCulver || contents.hasLicence() || has(listed, "own");
        boolean isOnlyTakenFrom = jars.isEmpty() && !listed.isEmpty();
        if (!hasText && isApache) {
            refer("licence", stored("Apache-2.0"));
        } else if (!hasText && !isOnlyTakenFrom) {
            faults.add(title + " has no licence text: add a line of the kind own");
        }
        if (contents.hasNativeCode && !has(listed, "native")) {
            faults.add(title + " has native code: add a line for each work that is linked into it");
        }
        for (Row row : listed) {
            refer(
                    row.what.isEmpty() ? "licence or notice" : "contains " + row.what,
                    stored(row.text));
        }
        contents.texts.forEach(this::refer);
    }

    private static boolean has(List<Row> rows, String kind) {
        return rows.stream().anyMatch(it -> it.kind.equals(kind));
    }

    /** A library can have a further jar for each platform. */
    private List<Path> takeJars(JsonNode library) {
        String stem = library.path("name").asString() + "-" + library.path("version").asString();
        Pattern name = Pattern.compile(Pattern.quote(stem) + "(-.*)?\\.jar");
        List<Path> jars =
                unlistedJars.stream()
                        .filter(it -> name.matcher(it.getFileName().toString()).matches())
                        .toList();
        jars.forEach(unlistedJars::remove);
        return jars;
    }

    /** What the jars of one library have, with the texts by their paths. */
    private record Contents(Map<String, String> texts, boolean hasNativeCode) {
        static Contents of(List<Path> jars) throws IOException {
            Map<String, String> texts = new TreeMap<>();
            boolean hasNativeCode = false;
            for (Path jar : jars) {
                try (var zip = new ZipFile(jar.toFile())) {
                    for (ZipEntry entry : Collections.list(zip.entries())) {
                        String name = fileName(entry.getName());
                        hasNativeCode |= NATIVE.matcher(name).matches();
                        if (!name.endsWith(".class") && LEGAL.matcher(name).matches()) {
                            texts.put(
                                    entry.getName(),
                                    decode(zip.getInputStream(entry).readAllBytes()));
                        }
                    }
                }
            }
            return new Contents(texts, hasNativeCode);
        }

        boolean hasLicence() {
            return texts.keySet().stream().anyMatch(it -> LICENCE.matcher(fileName(it)).matches());
        }

        private static String fileName(String path) {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    private String stored(String name) throws IOException {
        Path file = folder.resolve("texts/" + name + ".txt");
        if (Files.notExists(file)) {
            faults.add("there is no texts/" + name + ".txt");
            return "";
        }
        return Files.readString(file);
    }

    /** Some old notices are in Latin-1. */
    private static String decode(byte[] octets) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets)).toString();
        } catch (CharacterCodingException _) {
            return new String(octets, StandardCharsets.ISO_8859_1);
        }
    }

    private void refer(String what, String text) {
        out.append("  [" + number(text) + "] " + what + "\n");
    }

    private int number(String text) {
        return texts.computeIfAbsent(text.replace("\r", "").stripTrailing(), _ -> texts.size() + 1);
    }

    private void addTexts() {
        texts.forEach((text, number) ->
                out.append("\n" + "=".repeat(72) + " [" + number + "]\n\n" + text + "\n"));
    }
}
