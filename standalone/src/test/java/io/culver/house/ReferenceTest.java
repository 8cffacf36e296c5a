package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.config.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The reference of commands, keys and stored rows is what the program says. With {@code
 * -Dreference=rewrite}, this test writes the pages.
 */
class ReferenceTest {
    private static final boolean REWRITES = "rewrite".equals(System.getProperty("reference"));
    private static final String ADVICE =
            " is out of date: run ReferenceTest with -Dreference=rewrite";
    private static final Pattern GENERATED =
            Pattern.compile("(?s)(<!-- generated from (\\S+) -->\n).*?(<!-- end -->)");
    private static final Pattern KEY = Pattern.compile("`(culver\\.[a-z0-9.-]+)`\\*\\* \\(default");

    private final SourceTree tree = SourceTree.here();
    private final Path folder = tree.root().resolve("docs/reference");

    @Test
    void hasEveryKeyWithItsDefaultAndComment() throws IOException {
        Path page = folder.resolve("configuration.md");
        String text = filled(page, new KeyReference(tree)::group);
        assertCurrent(page, text);
        assertEquals(
                ConfigFile.defaults().keySet().stream().sorted().toList(),
                KEY.matcher(text).results().map(it -> it.group(1)).sorted().toList(),
                "each group of keys needs one generated part in " + tree.name(page));
    }

    @Test
    void hasEveryCommandWithItsHelp() throws IOException {
        var commands = new CommandReference();
        Path overview = folder.resolve("commands.md");
        assertCurrent(overview, filled(overview, _ -> commands.overview()));

        Path groups = folder.resolve("commands");
        Map<String, String> pages = commands.pages();
        for (var page : pages.entrySet()) {
            assertCurrent(groups.resolve(page.getKey()), page.getValue());
        }
        List<Path> leftOver =
                tree.files(file ->
                        file.startsWith(groups)
                                && !pages.containsKey(String.valueOf(file.getFileName())));
        assertEquals(List.of(), leftOver, "these pages describe no command");
    }

    @Test
    void hasEveryTableAndSectionAsItIsDeclared() throws IOException {
        for (String name : List.of("data-model.md", "bounds.md")) {
            Path page = tree.root().resolve("docs/internals").resolve(name);
            assertCurrent(page, filled(page, CatalogueReference::part));
        }
    }

    @Test
    void saysWhatIsEncryptedAsItIsDeclared() throws IOException {
        Path page = tree.root().resolve("docs/operating/encryption.md");
        assertCurrent(page, filled(page, CatalogueReference::part));
    }

    @Test
    void hasTheSharesOfTheHeapAsTheyAreDeclared() throws IOException {
        Path page = folder.resolve("processes.md");
        assertCurrent(page, filled(page, HeapReference::part));
    }

    /** The page with each generated part made anew from the name in its marker. */
    private static String filled(Path page, UnaryOperator<String> part) throws IOException {
        Matcher parts = GENERATED.matcher(Files.readString(page));
        assertTrue(parts.find(), page + " has no generated part");
        return parts.replaceAll(it ->
                Matcher.quoteReplacement(
                        it.group(1) + "\n" + part.apply(it.group(2)) + "\n" + it.group(3)));
    }

    private void assertCurrent(Path page, String text) throws IOException {
        if (REWRITES) {
            Files.writeString(page, text);
        }
        assertTrue(
                Files.exists(page) && Files.readString(page).equals(text),
                tree.name(page) + ADVICE);
    }
}
