package io.culver.model.login;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mail program or a browser as people name it.
 *
 * @param name empty if the program has not named itself
 * @param system such as {@code Windows} or {@code iPhone}
 */
public record ProgramName(String name, Optional<String> version, Optional<String> system) {
    /** What POP3 sessions are called, as the protocol has no command to name a program. */
    public static final String POP3 = "POP3";

    private static final String BROWSER = "Mozilla/";

    /** A part of a User-Agent, and what it stands for. */
    private record Sign(Pattern pattern, String name) {
        Sign(String pattern, String name) {
            this(Pattern.compile(pattern), name);
        }
    }

    /** The first that matches counts: browsers also name those that they descend from. */
    private static final List<Sign> BROWSERS =
            List.of(
                    new Sign("Thunderbird/(\\d*)", "Thunderbird"),
                    new Sign("Edg(?:e|A|iOS)?/(\\d*)", "Edge"),
                    new Sign("OPR/(\\d*)", "Opera"),
                    new Sign("SamsungBrowser/(\\d*)", "Samsung Internet"),
                    new Sign("(?:Firefox|FxiOS)/(\\d*)", "Firefox"),
                    new Sign("(?:Chrome|CriOS)/(\\d*)", "Chrome"),
                    new Sign("Version/(\\d*)", "Safari"));

    private static final List<Sign> SYSTEMS =
            List.of(
                    new Sign("iPhone", "iPhone"),
                    new Sign("iPad", "iPad"),
                    new Sign("Android", "Android"),
                    new Sign("Windows", "Windows"),
                    new Sign("Macintosh", "Mac"),
                    new Sign("CrOS", "ChromeOS"),
                    new Sign("Linux", "Linux"));

    private static final Pattern PRODUCT = Pattern.compile("([\\w.-]+)/(\\d\\S*)");

    private static final Pattern FILLER =
            Pattern.compile(" (AppleWebKit|Safari|Mobile)/\\S+| \\(KHTML, like Gecko\\)");

    /**
     * Reads what a login or an entry has stored: the fields of ID (RFC 2971 §3.3), or a User-Agent
     * (RFC 9110 §10.1.5). Any other text is the name.
     */
    public static ProgramName of(String stored) {
        if (stored.startsWith(BROWSER)) {
            return ofBrowser(stored);
        }
        Matcher product = PRODUCT.matcher(stored);
        if (product.lookingAt()) {
            return new ProgramName(
                    product.group(1),
                    Optional.of(product.group(2)),
                    first(SYSTEMS, stored).map(Sign::name));
        }
        return field(stored, "name")
                .map(it -> new ProgramName(it, field(stored, "version"), field(stored, "os")))
                .orElse(new ProgramName(stored, Optional.empty(), Optional.empty()));
    }

    /**
     * A User-Agent without the words that nearly all browsers send. Only its beginning is stored,
     * and a browser's own name is at its end.
     */
    public static String withoutFiller(String userAgent) {
        return userAgent.startsWith(BROWSER) ? FILLER.matcher(userAgent).replaceAll("") : userAgent;
    }

    private static ProgramName ofBrowser(String agent) {
        Optional<Sign> browser = first(BROWSERS, agent);
        return new ProgramName(
                browser.map(Sign::name).orElse("Browser"),
                browser.flatMap(it -> group(it.pattern, agent)),
                first(SYSTEMS, agent).map(Sign::name));
    }

    private static Optional<Sign> first(List<Sign> signs, String agent) {
        return signs.stream().filter(it -> it.pattern.matcher(agent).find()).findFirst();
    }

    private static Optional<String> field(String id, String name) {
        return group(Pattern.compile("(?:^|, )" + name + "=(.*?)(?=, [a-z-]+=|$)"), id);
    }

    private static Optional<String> group(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .findFirst()
                .map(it -> it.group(1))
                .filter(it -> !it.isEmpty());
    }
}
