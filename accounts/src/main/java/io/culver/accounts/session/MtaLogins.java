package io.culver.accounts.session;

import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.login.Identity;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers on what the logins at MTAs rest, by login name and client address. Nothing can end such
 * a connection, and of its login an MTA knows only these two. Thread-safe.
 */
public final class MtaLogins {
    private static final Logger log = LoggerFactory.getLogger(MtaLogins.class);

    /** Of one name. A connection whose login has made room for others must log in again. */
    static final int KEPT = 32;

    /** A stored format. */
    private static final int PARTS = 4_096;

    /** The client of an MTA that reports no address. */
    private static final InetAddress UNKNOWN = InetAddress.ofLiteral("0.0.0.0");

    private final Registry registry;
    private final PresentCredentials credentials;
    private final Clock clock;
    private volatile BooleanSupplier allNodesRecord = () -> false;

    /** A line of a row. It names nobody, as it outlasts its account. */
    private record Line(
            String client,
            String holder,
            String credential,
            String password,
            String secondFactor,
            Instant expires) {
        static Optional<Line> parse(String text) {
            String[] words = text.split(" ", -1);
            return Optional.of(words)
                    .filter(it -> it.length == 6 && it[5].matches("[0-9]{1,15}"))
                    .map(it -> new Line(it[0], it[1], it[2], it[3], it[4], second(it[5])));
        }

        private static Instant second(String text) {
            return Instant.ofEpochSecond(Long.parseLong(text));
        }

        String text() {
            String end = Long.toString(expires.getEpochSecond());
            return String.join(" ", client, holder, credential, password, secondFactor, end);
        }

        boolean isReplacedBy(Line next) {
            return client.equals(next.client) && credential.equals(next.credential);
        }
    }

    public MtaLogins(Registry registry, PresentCredentials credentials, Clock clock) {
        this.registry = registry;
        this.credentials = credentials;
        this.clock = clock;
    }

    /** Sets whether no node accepts logins without a record, as those of an earlier release do. */
    public void relyOn(BooleanSupplier condition) {
        allNodesRecord = condition;
    }

    /** One read, unless client or credential are new. Does not fail the login. */
    public void record(Identity user, LoginBasis basis, InetAddress client) {
        // A master user's credentials are not those of the name.
        LoginBasis own =
                user.actingAccount().isEmpty() ? basis : new LoginBasis(user.user(), "", "", "");
        var line =
                new Line(
                        mark(user.user(), client.getHostAddress()),
                        mark(user.user(), user.account().toString()),
                        own.credential(),
                        own.password(),
                        own.secondFactor(),
                        user.expires().orElse(Instant.EPOCH));
        try {
            boolean isDone = !allNodesRecord.getAsBoolean();
            for (int i = 0; i < AccountLimits.LOST_RACES && !isDone; i++) {
                isDone = add(registry.ownedBy(user.account()), user.user(), line);
            }
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("user", user.user())
                    .addKeyValue("reason", failure.getMessage())
                    .log("Login at the MTA not recorded; the client may have to log in again");
        }
    }

    private boolean add(Registry owned, LoginName name, Line line) {
        Optional<Registry.Row> row = find(name);
        List<Line> known = row.map(MtaLogins::lines).orElse(List.of());
        if (known.stream().map(Line::text).anyMatch(line.text()::equals)) {
            return true;
        }
        String text =
                Stream.concat(Stream.of(line), known.stream().filter(it -> !it.isReplacedBy(line)))
                        .limit(KEPT)
                        .map(Line::text)
                        .collect(Collectors.joining("\n"));
        Octets value = Octets.ofUtf8(text);
        return Registry.put(owned, row, new Registry.Row(section(name), key(name), value));
    }

    /**
     * Whether no login under this name would still succeed. False for a name under which none is
     * recorded, as the MTA may check logins elsewhere.
     *
     * @param client counts only the logins from this address
     */
    public boolean haveEnded(LoginName name, Optional<InetAddress> client) {
        Optional<Registry.Row> row = find(name);
        if (row.isEmpty()) {
            return false;
        }
        Optional<DirectoryEntry> holder = credentials.directory().findQuickly(name);
        if (holder.isEmpty()) {
            return true;
        }
        if (row.get().value().equals(Registry.LOCKED)) {
            throw Cause.MISSING_KEY.refusal();
        }
        AccountId account = holder.get().account();
        PresentCredentials.Found present = credentials.find(account, name);
        return lines(row.get()).stream()
                .filter(it -> client.isEmpty() || isFrom(it, name, client.get()))
                .filter(it -> it.holder.equals(mark(name, account.toString())))
                .filter(it ->
                        it.expires.equals(Instant.EPOCH) || it.expires.isAfter(clock.instant()))
                .map(it -> new LoginBasis(name, it.credential, it.password, it.secondFactor))
                .noneMatch(present::bear);
    }

    private static boolean isFrom(Line line, LoginName name, InetAddress client) {
        return Stream.of(client, UNKNOWN)
                .anyMatch(it -> line.client.equals(mark(name, it.getHostAddress())));
    }

    private static List<Line> lines(Registry.Row row) {
        return row.value().utf8().lines().flatMap(it -> Line.parse(it).stream()).toList();
    }

    private Optional<Registry.Row> find(LoginName name) {
        return registry.find(section(name), key(name));
    }

    private static String mark(LoginName name, String text) {
        return LoginBasis.mark((name + " " + text).getBytes(StandardCharsets.UTF_8));
    }

    private static String key(LoginName name) {
        return SharingRecords.derived("mta-logins", name.value()).toString();
    }

    private static String section(LoginName name) {
        return AccountSections.MTA_LOGINS.at(Math.floorMod(key(name).hashCode(), PARTS)).text();
    }
}
