package io.culver.perf.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The servers that Culver can be compared with. */
public enum Peer {
    /** Without an index: reads the mail for each search. */
    DOVECOT {
        @Override
        public boolean isInstalled() {
            return Dovecot.isInstalled();
        }

        @Override
        public MailServer in(Path home, Path directory, Certificate certificate)
                throws IOException {
            return new Dovecot(directory, certificate, Dovecot.Kind.PLAIN);
        }
    },

    /** Caches envelope, structure, preview and header fields of new mail, as Culver does. */
    DOVECOT_PREPARING {
        @Override
        public boolean isInstalled() {
            return Dovecot.isInstalled();
        }

        @Override
        public MailServer in(Path home, Path directory, Certificate certificate)
                throws IOException {
            return new Dovecot(directory, certificate, Dovecot.Kind.PREPARING);
        }
    },

    /** With the full-text index of the Xapian plugin. */
    DOVECOT_FTS {
        @Override
        public boolean isInstalled() {
            return Dovecot.isInstalled() && Dovecot.hasFullTextSearch();
        }

        @Override
        public MailServer in(Path home, Path directory, Certificate certificate)
                throws IOException {
            return new Dovecot(directory, certificate, Dovecot.Kind.INDEXED);
        }
    },

    /** With Cyrus's own index, Squat, which narrows down the messages to read. */
    CYRUS {
        @Override
        public boolean isInstalled() {
            return Cyrus.isInstalled();
        }

        @Override
        public MailServer in(Path home, Path directory, Certificate certificate)
                throws IOException {
            return new Cyrus(directory);
        }
    },

    /** On Cassandra, with SEARCH that reads the mail. Maven downloads it when it is first used. */
    JAMES {
        @Override
        public boolean isInstalled() {
            return true;
        }

        @Override
        public MailServer in(Path home, Path directory, Certificate certificate)
                throws IOException {
            return new James(home, directory);
        }
    },

    /** Culver itself on the embedded store, to compare with Culver on Cassandra. */
    EMBEDDED {
        @Override
        public boolean isInstalled() {
            return true;
        }

        @Override
        public MailServer in(Path home, Path directory, Certificate certificate)
                throws IOException {
            return new CulverProcess(
                    "Culver on embedded",
                    home,
                    directory,
                    new StoreSetting.Embedded(),
                    "",
                    certificate);
        }
    };

    public abstract boolean isInstalled();

    /**
     * Creates a server with mail and logs in an empty directory.
     *
     * @param home the root of the project
     */
    public abstract MailServer in(Path home, Path directory, Certificate certificate)
            throws IOException;

    /** The name in options. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Parses a list such as {@code dovecot,cyrus}, or {@code none}.
     *
     * @throws IllegalArgumentException that names an unknown peer
     */
    public static List<Peer> parse(String names) {
        return names.equals("none")
                ? List.of()
                : Arrays.stream(names.split(",", -1)).map(Peer::of).toList();
    }

    private static Peer of(String name) {
        return Arrays.stream(values())
                .filter(it -> it.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no such peer: " + name + "; there are " + List.of(values())));
    }
}
