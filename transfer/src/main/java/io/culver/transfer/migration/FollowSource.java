package io.culver.transfer.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.transfer.InvalidInputException;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * From where an account that keeps its UIDs is copied, in the words of the options. It is recorded
 * with the user's login, so that opening the account can ask the same servers.
 *
 * @param pop3 the server to compare UIDLs with; empty for none
 * @param scripts a server of ManageSieve, or the pattern of Dovecot's home directories; empty for
 *     none
 * @param without folders to skip, by their names there
 * @param allowed the addresses that the servers may have; not recorded
 */
public record FollowSource(
        String imap,
        String pop3,
        String scripts,
        boolean isPlaintext,
        RemoteServer.Trust trust,
        Set<String> without,
        Predicate<InetAddress> allowed) {
    private static final String PEM = "pem:";

    public FollowSource {
        without = Set.copyOf(without);
    }

    /** A source with the user there and the account here. */
    public record Recorded(FollowSource source, Migrations.Account account) {
        public Recorded withPassword(UnaryOperator<String> change) {
            RemoteLogin there = account.there();
            Secret password = Secret.of(change.apply(new String(there.password().reveal(), UTF_8)));
            return new Recorded(
                    source,
                    new Migrations.Account(
                            new RemoteLogin(there.user(), there.master(), password),
                            account.here()));
        }
    }

    /**
     * The names of its servers. Fails with {@link InvalidInputException} if an address is
     * malformed.
     */
    public List<String> hosts() {
        return Stream.of(Optional.of(imapServer()), pop3Server(), scriptServer())
                .flatMap(Optional::stream)
                .map(RemoteServer::host)
                .toList();
    }

    RemoteServer imapServer() {
        return RemoteServer.parse(imap, isPlaintext, trust).within(allowed);
    }

    Optional<RemoteServer> pop3Server() {
        return Optional.of(pop3)
                .filter(it -> !it.isEmpty())
                .map(it ->
                        RemoteServer.parse(it, RemoteServer.Protocol.POP3, isPlaintext, trust)
                                .within(allowed));
    }

    Optional<RemoteServer> scriptServer() {
        return Optional.of(scripts)
                .filter(it -> it.contains("://"))
                .map(it ->
                        RemoteServer.parse(it, RemoteServer.Protocol.SIEVE, isPlaintext, trust)
                                .within(allowed));
    }

    /** The user's home directory: {@code %u} is their name, {@code %n} and {@code %d} its parts. */
    Path home(String user) {
        String[] parts = user.split("@", 2);
        return Path.of(
                scripts.replace("%u", user)
                        .replace("%n", parts[0])
                        .replace("%d", parts.length > 1 ? parts[1] : ""));
    }

    /** The record, which has the password. */
    public String record(Migrations.Account account) throws IOException {
        var all = new Properties();
        all.setProperty("imap", imap);
        all.setProperty("pop3", pop3);
        all.setProperty(
                "scripts",
                scripts.isEmpty() || scripts.contains("://")
                        ? scripts
                        : Path.of(scripts).toAbsolutePath().toString());
        all.setProperty("plaintext", Boolean.toString(isPlaintext));
        all.setProperty(
                "trust",
                switch (trust) {
                    case RemoteServer.Trust.JavaAuthorities() -> "";
                    case RemoteServer.Trust.AnyCertificate() -> "*";
                    case RemoteServer.Trust.Pem(String text) -> PEM + text;
                    case RemoteServer.Trust.Certificates(Path file) ->
                            file.toAbsolutePath().toString();
                });
        all.setProperty("without", String.join("\n", without));
        all.setProperty("user", account.there().user());
        all.setProperty("master", account.there().master().orElse(""));
        all.setProperty("password", new String(account.there().password().reveal(), UTF_8));
        all.setProperty("account", account.here().value());
        var text = new StringWriter();
        all.store(text, null);
        return text.toString();
    }

    /**
     * Reads a record.
     *
     * @param file its place, for errors
     */
    public static Recorded parse(String text, String file, Predicate<InetAddress> allowed)
            throws IOException {
        var all = new Properties();
        all.load(new StringReader(text));
        if (all.getProperty("account", "").isEmpty() || all.size() < 10) {
            throw new InvalidInputException(file + " is incomplete: run the import again");
        }
        RemoteServer.Trust trust =
                switch (all.getProperty("trust")) {
                    case "" -> new RemoteServer.Trust.JavaAuthorities();
                    case "*" -> new RemoteServer.Trust.AnyCertificate();
                    case String it when it.startsWith(PEM) ->
                            new RemoteServer.Trust.Pem(it.substring(PEM.length()));
                    default ->
                            new RemoteServer.Trust.Certificates(Path.of(all.getProperty("trust")));
                };
        var source =
                new FollowSource(
                        all.getProperty("imap"),
                        all.getProperty("pop3"),
                        all.getProperty("scripts"),
                        Boolean.parseBoolean(all.getProperty("plaintext")),
                        trust,
                        all.getProperty("without").lines().collect(Collectors.toSet()),
                        allowed);
        var login =
                new RemoteLogin(
                        all.getProperty("user"),
                        Optional.of(all.getProperty("master")).filter(it -> !it.isEmpty()),
                        Secret.of(all.getProperty("password")));
        return new Recorded(
                source, new Migrations.Account(login, new LoginName(all.getProperty("account"))));
    }
}
