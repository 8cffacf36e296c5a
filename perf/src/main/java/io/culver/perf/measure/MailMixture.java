package io.culver.perf.measure;

import io.culver.sample.GeneratedMail;
import io.culver.sample.MailGenerator;

/** The kinds of generated mail. */
public enum MailMixture {
    /** Signed letters, newsletters, documents and photos, of 89 KB on average. */
    TODAY,
    /**
     * All structures of MIME, of 6 KB on average. Also for measures in which only the number of
     * messages counts.
     */
    OLD;

    /** By the variable {@code PERF_MAIL}. */
    public static MailMixture chosen() {
        String name = System.getenv().getOrDefault("PERF_MAIL", "today");
        return switch (name) {
            case "today" -> TODAY;
            case "old" -> OLD;
            default ->
                    throw new IllegalArgumentException(
                            "PERF_MAIL must be today or old, not " + name);
        };
    }

    public GeneratedMail next(MailGenerator generator) {
        return this == TODAY ? generator.nextOfToday() : generator.next();
    }
}
