package io.culver.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values stay as typed. Unknown keys and wrong values are refused. */
class ConfigValuesTest {
    @TempDir private Path folder;

    @Test
    void refusesAValueOfTheWrongType() {
        try (Settings settings = Settings.of(Map.of("culver.search.copy-delay", "soon"))) {
            var refusal = assertThrows(ConfigurationException.class, settings::search);
            assertEquals(
                    "culver.search.copy-delay is soon: give a time such as 10m, 12h or 14d",
                    refusal.getMessage());
        }
    }

    @Test
    void refusesAnUnknownKey() throws IOException {
        Path file = folder.resolve("culver.yml");
        Files.writeString(file, "culver:\n  imap:\n    prot: 1143\n");
        var refusal = assertThrows(ConfigurationException.class, () -> ConfigFile.read(file));
        assertTrue(String.valueOf(refusal.getMessage()).contains("culver.imap.prot"));
    }

    @Test
    void refusesMissingAndMalformedFiles() throws IOException {
        assertThrows(
                ConfigurationException.class, () -> ConfigFile.read(folder.resolve("missing.yml")));
        Path file = folder.resolve("bad.yml");
        Files.writeString(file, "culver: [1, 2");
        assertThrows(ConfigurationException.class, () -> ConfigFile.read(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"01234567", "1_000", "1e3", "no", "12:30", "2026-01-01", "0x1F"})
    void aTextStaysAsTyped(String text) throws IOException {
        Path file =
                Files.writeString(folder.resolve("culver.yml"), "culver.spam.password: " + text);
        assertEquals(Map.of("culver.spam.password", text), ConfigFile.read(file));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"k7${x:9}Qz", "${HOME}", "${random.uuid}", "a${", "#{1}", "tcp://x", "007"})
    void takesTextsAsTyped(String password) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("typed.yml"),
                        "culver: {spam: {password: '%s'}}".formatted(password));
        Map<String, Object> values = ConfigFile.read(file);
        assertEquals(values, EnvironmentVariables.keys(Map.of("CULVER_SPAM_PASSWORD", password)));
        try (Settings settings = Settings.of(values)) {
            assertEquals(password, settings.spam().password());
        }
    }

    @Test
    void replacesVariablesInValuesThatAreNoSecrets() {
        Map<String, Object> values =
                Map.of("culver.spam.command", "${PATH}", "culver.spam.timeout", "${NOT_SET:7s}");
        try (Settings settings = Settings.of(values)) {
            assertEquals(System.getenv("PATH"), settings.spam().command());
            assertEquals(7, settings.spam().timeout().toSeconds());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"culver.imap.port", "culver.spam.timeout"})
    void namesAKeyWhosePlaceholderIsNoValue(String key) {
        var failure =
                assertThrows(
                        ConfigurationException.class,
                        () -> {
                            try (Settings settings = Settings.of(Map.of(key, "${x:1}"))) {
                                settings.readAll();
                            }
                        });
        assertTrue(
                String.valueOf(failure.getMessage()).startsWith(key + " is ${x:1}: give "),
                failure::getMessage);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "culver:",
                "culver:\n  pop3:\n#    enabled: true",
                "culver:\n  objects:\n    second:"
            })
    void ignoresAnEmptySection(String text) throws IOException {
        assertEquals(
                Map.of(), ConfigFile.read(Files.writeString(folder.resolve("empty.yml"), text)));
    }

    @ParameterizedTest
    @CsvSource({"'pop3: true', is a section", "'pop4:', unknown key"})
    void refusesAWrongSection(String section, String cause) throws IOException {
        Path file = Files.writeString(folder.resolve("wrong.yml"), "culver:\n  " + section);
        var failure = assertThrows(ConfigurationException.class, () -> ConfigFile.read(file));
        assertTrue(String.valueOf(failure.getMessage()).contains(cause), failure::getMessage);
    }

    @Test
    void noticesATargetOfSeveralNodes() {
        for (String target : List.of("a:1", "a:1,b:1", "dns:///mailbox:1")) {
            try (Settings settings = Settings.of(Map.of("culver.mailbox.target", target))) {
                assertEquals(!target.equals("a:1"), settings.mailbox().namesSeveralNodes());
            }
        }
    }
}
