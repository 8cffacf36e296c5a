package io.culver.standalone.command;

import io.culver.model.Secret;
import io.culver.standalone.config.ConfigurationException;
import io.culver.transfer.list.TextFile;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads a password from an option, a file or the terminal. */
final class PasswordOption {

    // Picocli passes null for an option that is not given.
    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            description =
                    "The password. Other users of this machine can see it while the command runs.")
    private @Nullable String password;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            converter = StandardStreams.FileOrDash.class,
            description = "A file whose first line is the password; - is standard input.")
    private @Nullable Path file;

    /** Standard input can be read only once. */
    private Optional<Secret> known = Optional.empty();

    /**
     * Reads an existing password.
     *
     * @param variable an environment variable that may hold it
     */
    Secret getExisting(String variable) throws IOException {
        Optional<Secret> given =
                given().or(() -> Optional.ofNullable(System.getenv(variable)).map(Secret::of));
        return given.isPresent()
                ? given.get()
                : Secret.of(new String(console().readPassword("Password: ")));
    }

    /** The password of the options, or the one that was asked for. */
    Optional<Secret> given() {
        try {
            known = known.isPresent() ? known : read();
            return known;
        } catch (IOException e) {
            throw new IllegalArgumentException(ErrorText.of(e), e);
        }
    }

    private Optional<Secret> read() throws IOException {
        if (password != null) {
            return Optional.of(Secret.of(password));
        }
        if (file != null) {
            byte[] octets =
                    file.equals(StandardStreams.DASH)
                            ? StandardStreams.open(file).readAllBytes()
                            : Files.readAllBytes(file);
            String text = TextFile.decode(octets, file);
            return Optional.of(Secret.of(text.lines().findFirst().orElse("")));
        }
        return Optional.empty();
    }

    /** Asks for a new password on the terminal. */
    void askTwice() {
        Console console = console();
        char[] first = console.readPassword("Password: ");
        char[] second = console.readPassword("Again: ");
        if (!Arrays.equals(first, second)) {
            throw new ConfigurationException("the two passwords differ: try again");
        }
        known = Optional.of(Secret.of(new String(first)));
    }

    private static Console console() {
        return Optional.ofNullable(System.console()) // not null in JDK 22 to 24 without a terminal
                .filter(Console::isTerminal)
                .orElseThrow(() ->
                        new ConfigurationException(
                                "no password: give --password-file or --password"));
    }
}
