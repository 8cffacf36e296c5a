package io.culver.standalone.server;

import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.config.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The least number of processes of each role. It is a file of its own, which is read again when it
 * changes, so that scaling a role restarts no mailbox node. Thread-safe.
 */
final class ExpectedProcesses implements Supplier<Map<String, Integer>> {
    private static final String KEY = "culver.management.expected-processes";
    private static final Logger log = LoggerFactory.getLogger(ExpectedProcesses.class);

    private final Path file;
    private volatile Map<String, Integer> numbers;

    private ExpectedProcesses(Path file) {
        this.file = file;
        numbers = read();
    }

    static Supplier<Map<String, Integer>> in(String file) {
        return file.isEmpty() ? Map::of : new ExpectedProcesses(Path.of(file));
    }

    @Override
    public Map<String, Integer> get() {
        try {
            numbers = read();
        } catch (ConfigurationException wrong) {
            log.atWarn()
                    .addKeyValue("cause", wrong.getMessage())
                    .log("The earlier numbers of expected processes still apply");
        }
        return numbers;
    }

    private Map<String, Integer> read() {
        var lines = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            lines.load(in);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException(KEY + ": cannot read " + file, e);
        }
        Map<String, Integer> read = new HashMap<>();
        for (String role : lines.stringPropertyNames()) {
            String number = lines.getProperty(role).strip();
            if (Stream.of(ProcessRole.values()).noneMatch(it -> it.toString().equals(role))
                    || !number.matches("[0-9]{1,6}")) {
                throw new ConfigurationException(
                        "%s: %s has '%s: %s'; give lines such as 'mailbox: 3'"
                                .formatted(KEY, file, role, number));
            }
            read.put(role, Integer.valueOf(number));
        }
        return read;
    }
}
