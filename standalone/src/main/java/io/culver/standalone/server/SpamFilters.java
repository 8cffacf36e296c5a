package io.culver.standalone.server;

import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.feature.spam.LearningCommand;
import io.culver.node.feature.spam.Rspamd;
import io.culver.node.feature.spam.SpamFilter;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.SpamSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Creates the spam filter that {@code culver.spam} names. */
final class SpamFilters {
    private static final Duration LONGEST_TIMEOUT = Duration.ofMinutes(10);

    private SpamFilters() {}

    /**
     * Absent if none is configured. Does not contact it.
     *
     * @throws ConfigurationException if the settings cannot be used
     */
    static Optional<SpamFilter> open(SpamSettings settings, PrivateNetworks networks) {
        Duration timeout = settings.timeout();
        if (!timeout.isPositive() || timeout.compareTo(LONGEST_TIMEOUT) > 0) {
            throw new ConfigurationException(
                    "culver.spam.timeout is " + timeout + ": give more than 0s, up to 10m");
        }
        if (!settings.rspamd().isEmpty() && !settings.command().isEmpty()) {
            throw new ConfigurationException(
                    "culver.spam.rspamd and culver.spam.command are both set: give one");
        }
        if (!settings.rspamd().isEmpty()) {
            return Optional.of(
                    new Rspamd(address(settings.rspamd()), password(settings), timeout, networks));
        }
        return settings.command().isEmpty()
                ? Optional.empty()
                : Optional.of(new LearningCommand(program(settings.command()), timeout));
    }

    /** Errors do not repeat the text, which may have a password. */
    static URI address(String text) {
        String advice =
                "culver.spam.rspamd: give the URL of Rspamd's controller without a password, such as http://127.0.0.1:11334";
        try {
            var address = new URI(text);
            boolean isHttp =
                    "http".equals(address.getScheme()) || "https".equals(address.getScheme());
            if (!isHttp
                    || address.getHost() == null
                    || address.getPort() > 0xFFFF
                    || address.getUserInfo() != null
                    || address.getQuery() != null
                    || address.getFragment() != null) {
                throw new ConfigurationException(advice);
            }
            return address;
        } catch (URISyntaxException _) {
            throw new ConfigurationException(advice);
        }
    }

    private static Rspamd.Password password(SpamSettings settings) {
        String file = settings.passwordFile();
        if (!file.isEmpty() && !settings.password().isEmpty()) {
            throw new ConfigurationException(
                    "culver.spam.password and culver.spam.password-file are both set: give one");
        }
        Rspamd.Password password = file.isEmpty() ? settings::password : () -> read(file);
        try {
            if (!Rspamd.canSend(password.read())) {
                throw new ConfigurationException(
                        "culver.spam.password%s: give one line of printable ASCII characters"
                                .formatted(file.isEmpty() ? "" : "-file"));
            }
            return password;
        } catch (IOException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String read(String file) throws IOException {
        try {
            return Files.readString(Path.of(file), StandardCharsets.ISO_8859_1)
                    .replaceFirst("^\u00EF\u00BB\u00BF", "") // a byte order mark
                    .strip();
        } catch (IOException e) {
            throw new IOException("culver.spam.password-file: cannot read " + file, e);
        }
    }

    private static Path program(String text) {
        Path program = Path.of(text).toAbsolutePath();
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            throw new ConfigurationException(
                    "culver.spam.command is %s: give the path of a program that Culver may run, without arguments"
                            .formatted(text));
        }
        return program;
    }
}
