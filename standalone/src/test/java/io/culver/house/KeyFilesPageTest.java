package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.config.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** "What to back up" keeps up with the reference of configuration keys. */
class KeyFilesPageTest {
    /** Not the files of tokens, which expire, and which another program renews. */
    private static final String NAMES_A_KEY_FILE = ".*([.-]keys|\\.key|(key|secret|password)-file)";

    @Test
    void namesEachKeyFile() throws IOException {
        String page = Files.readString(Path.of("../docs/concepts/storage.md"));
        String section = page.substring(page.indexOf("## What to back up"));
        List<String> files =
                ConfigFile.defaults().keySet().stream()
                        .filter(it -> it.matches(NAMES_A_KEY_FILE))
                        .toList();
        assertTrue(files.contains("culver.mailbox.master-keys"), files.toString());
        assertEquals(
                List.of(), files.stream().filter(it -> !section.contains("`" + it + "`")).toList());
    }
}
