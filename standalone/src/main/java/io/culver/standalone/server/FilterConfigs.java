package io.culver.standalone.server;

import io.culver.lmtp.filter.FilterConfig;
import io.culver.lmtp.filter.RedirectSender;
import io.culver.sieve.delivery.Environment;
import io.culver.sieve.language.MailHeader;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.FilterSettings;
import io.culver.standalone.config.NumberRange;
import io.culver.standalone.config.ScriptFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Makes the configuration of Sieve scripts from {@code culver.sieve}. */
final class FilterConfigs {
    /** Scripts in a directory: each may take its own time for each message. */
    private static final int SCRIPTS_MAX = 32;

    private FilterConfigs() {}

    /**
     * @throws ConfigurationException if a value is wrong, or a script has an error
     */
    static FilterConfig config(FilterSettings settings, String host) {
        if (!(settings.spamScoreMax() > 0)) {
            throw new ConfigurationException(
                    "culver.sieve.spam-score-max is "
                            + settings.spamScoreMax()
                            + ": it must be more than 0");
        }
        var scanners =
                new Environment.Scanners(
                        field("culver.sieve.spam-header", settings.spamHeader()),
                        settings.spamScoreMax(),
                        field("culver.sieve.virus-header", settings.virusHeader()));
        String version = FilterConfigs.class.getPackage().getImplementationVersion();
        int notifications =
                NumberRange.between(
                        0,
                        settings.limits().actions(),
                        "culver.sieve.notifications",
                        settings.notifications());
        return new FilterConfig(
                scripts("culver.sieve.before", settings.before()),
                scripts("culver.sieve.after", settings.after()),
                new Environment(
                        host,
                        version == null ? "" : version,
                        "",
                        scanners,
                        notifications,
                        settings.limits()),
                redirectSender(settings.redirectSender()),
                settings.anySender(),
                settings.zone());
    }

    private static String field(String key, String name) {
        if (!name.isEmpty() && !MailHeader.isName(name)) {
            throw new ConfigurationException(
                    "%s is %s: give only the name of a header field, such as X-Spam-Status"
                            .formatted(key, name));
        }
        return name;
    }

    private static RedirectSender redirectSender(String text) {
        return RedirectSender.parse(text)
                .orElseThrow(() ->
                        new ConfigurationException(
                                "culver.sieve.redirect-sender is %s: it must be auto, sender, recipient, an address, or <>"
                                        .formatted(text)));
    }

    private static List<FilterConfig.Script> scripts(String key, String path) {
        var scripts = new ArrayList<FilterConfig.Script>();
        try {
            for (Path file : path.isEmpty() ? List.<Path>of() : files(Path.of(path))) {
                scripts.add(new FilterConfig.Script(file.toString(), ScriptFiles.valid(file)));
            }
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException(key + ": " + wrong.getMessage());
        } catch (NoSuchFileException missing) {
            throw new ConfigurationException(key + ": " + missing.getFile() + " does not exist");
        } catch (IOException unreadable) {
            throw new ConfigurationException(key + ": cannot read " + unreadable.getMessage());
        }
        return scripts;
    }

    /** The file itself, or the scripts of a directory by their names, as in Pigeonhole. */
    private static List<Path> files(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> all = Files.list(path)) {
            List<Path> files = all.filter(it -> it.toString().endsWith(".sieve")).sorted().toList();
            if (files.size() > SCRIPTS_MAX) {
                throw new IllegalArgumentException(
                        path + " has more than " + SCRIPTS_MAX + " scripts");
            }
            return files;
        }
    }
}
