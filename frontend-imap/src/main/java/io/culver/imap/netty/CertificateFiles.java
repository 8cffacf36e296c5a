package io.culver.imap.netty;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The file of a certificate chain and that of its private key. */
public record CertificateFiles(Path chain, Path key) {
    private static final String KEY = ".key";
    private static final String CHAIN = ".crt";

    /** In a secret of Kubernetes. For a self-signed certificate, it is a copy of that. */
    private static final String AUTHORITY = "ca.crt";

    /**
     * The pairs in a directory and its direct subdirectories: {@code NAME.crt} with {@code
     * NAME.key}, as in Kubernetes, and {@code fullchain.pem} with {@code privkey.pem}, as certbot
     * writes them.
     *
     * @param unreadable receives the reason for each subdirectory that is skipped
     */
    static List<CertificateFiles> in(Path directory, Consumer<String> unreadable)
            throws IOException {
        List<CertificateFiles> found = new ArrayList<>();
        for (Path path : list(directory)) {
            try {
                List<Path> files = Files.isDirectory(path) ? list(path) : List.of(path);
                for (Path file : files) {
                    ofKey(file).or(() -> ofLoneChain(file)).ifPresent(found::add);
                }
            } catch (AccessDeniedException _) {
                unreadable.accept("cannot read the directory " + path + ": no permission");
            } catch (IOException | UncheckedIOException e) {
                unreadable.accept("cannot read the directory " + path + ": " + e);
            }
        }
        return found;
    }

    /** Skips hidden files: Kubernetes keeps the versions of a secret there. */
    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.filter(path -> !name(path).startsWith(".")).sorted().toList();
        }
    }

    private static Optional<CertificateFiles> ofKey(Path key) {
        String name = name(key);
        if (name.equals("privkey.pem")) {
            return Optional.of(new CertificateFiles(key.resolveSibling("fullchain.pem"), key));
        }
        if (name.endsWith(KEY)) {
            String chain = name.substring(0, name.length() - KEY.length()) + CHAIN;
            return Optional.of(new CertificateFiles(key.resolveSibling(chain), key));
        }
        return Optional.empty();
    }

    /** The pair of a server's certificate whose key is missing. An authority's needs no key. */
    private static Optional<CertificateFiles> ofLoneChain(Path chain) {
        String name = name(chain);
        if (!name.equals("fullchain.pem") && !name.endsWith(CHAIN)) {
            return Optional.empty();
        }
        String stem = name.substring(0, name.length() - CHAIN.length());
        Path key = chain.resolveSibling(name.endsWith(CHAIN) ? stem + KEY : "privkey.pem");
        boolean isLone =
                Files.notExists(key, LinkOption.NOFOLLOW_LINKS)
                        && !name.equals(AUTHORITY)
                        && ServerCertificate.namesServer(chain);
        return isLone ? Optional.of(new CertificateFiles(chain, key)) : Optional.empty();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** False once both files are deleted; true if their directory cannot be read. */
    boolean exist() {
        return !Files.notExists(chain) || !Files.notExists(key);
    }

    /** Differs after each change of a file, also if a link on its path was replaced. */
    public String version() {
        return version(chain) + " " + version(key);
    }

    /** Differs after each change of this file. */
    public static String version(Path file) {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey()
                    + " "
                    + attributes.lastModifiedTime()
                    + " "
                    + attributes.size();
        } catch (IOException _) {
            return "unreadable";
        }
    }

    @Override
    public String toString() {
        return "certificate " + chain + " with key " + key;
    }
}
