package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.Secret;
import io.culver.standalone.config.ConfigurationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class PasswordOptionTest {
    @Test
    void readsTheFirstLineOfStandardInput() throws IOException {
        var option = CommandLine.populateCommand(new PasswordOption(), "--password-file=-");
        InputStream before = System.in;
        System.setIn(
                new ByteArrayInputStream(
                        "Gr\u00FC\u00DFe 5\r\nx".getBytes(StandardCharsets.UTF_8)));
        try {
            assertEquals(Optional.of(Secret.of("Gr\u00FC\u00DFe 5")), option.given());
        } finally {
            System.setIn(before);
        }
    }

    /** The process that runs the tests has no terminal. */
    @Test
    void saysWhatToDoWithoutATerminal() {
        var option = new PasswordOption();
        var refusal = assertThrows(ConfigurationException.class, option::askTwice);
        assertEquals("no password: give --password-file or --password", refusal.getMessage());
    }
}
