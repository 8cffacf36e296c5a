package io.culver.accounts.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.access.Grant;
import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.codec.GrantCodec;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Optionals;
import io.culver.model.login.Identity;
import io.culver.model.login.SessionFilter;
import io.culver.model.time.Clocks;
import io.culver.runtime.Parallel;
import io.culver.runtime.memory.HeapShare;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Signs, checks and renews grants. A front end gets a grant as a token: {@code 1 key-id signature
 * claims}. A front end without a certificate gets {@code 0 claims}: its calls are not checked, so
 * that the token only says what to renew. Thread-safe.
 */
public final class Grants {

    /** How long a grant is valid unless it is renewed. */
    public static final Duration VALIDITY = Duration.ofMinutes(15);

    /** The heap of a grant that has been checked. */
    private static final int CHECKED_OCTETS = 1024;

    private static final byte UNSIGNED = 0;
    private static final byte SIGNED = 1;
    private static final int UUID_OCTETS = 16;
    private static final int SIGNATURE_OCTETS = 64;

    private final GrantRecords records;
    private final GrantKeys keys;
    private final SessionEnds sessionEnds;
    private final Clock clock;
    private volatile Predicate<LoginName> isSuspended = _ -> false;
    private volatile Optional<GrantBases> bases = Optional.empty();
    private final Cache<Octets, Grant> checked =
            Caffeine.newBuilder()
                    .maximumSize(HeapShare.GRANTS.entries(CHECKED_OCTETS))
                    .expireAfterWrite(VALIDITY)
                    .build();

    /**
     * Uses the keys of this store.
     *
     * @param random must be cryptographically secure
     */
    public Grants(GrantRecords records, Clock clock, RandomGenerator random) {
        this.records = records;
        this.clock = clock;
        this.sessionEnds = new SessionEnds(records, clock);
        this.keys = new GrantKeys(records, clock, random);
    }

    /**
     * Returns the token of a new login.
     *
     * @param began when the login began, before its credential was checked
     * @param frontEnd the name in the front end's certificate; empty if it has none
     */
    public Octets issue(
            Identity identity,
            LoginBasis basis,
            Set<Grant.Right> rights,
            Instant began,
            String session,
            String frontEnd) {
        Instant end = clock.instant().plus(VALIDITY);
        return sign(new Grant(identity, rights, session, frontEnd, began, end, basis));
    }

    /**
     * The next token of a login.
     *
     * @param due the time after which it must be renewed, so that an end is noticed in time
     */
    public record Renewed(Octets token, Duration due) {}

    /**
     * Returns the next tokens of some logins, in the same order. Empty for a login whose sessions
     * had to end, whose credential has expired, or whose token is no longer valid.
     */
    public List<Optional<Renewed>> renew(List<Octets> tokens, String frontEnd) {
        List<Optional<Grant>> grants = tokens.stream().map(it -> read(it, frontEnd)).toList();
        Map<Grant, SessionEnds.Read> reads =
                sessionEnds.newerThan(grants.stream().flatMap(Optional::stream).toList());
        Map<Grant, Optional<Renewed>> renewed = new HashMap<>();
        var byAccount =
                reads.entrySet().stream()
                        .collect(Collectors.groupingBy(it -> it.getKey().account()));
        Parallel.map(DomainLimits.AT_ONCE, byAccount.values(), this::renew)
                .forEach(renewed::putAll);
        return grants.stream()
                .map(it -> it.flatMap(grant -> renewed.getOrDefault(grant, Optional.empty())))
                .toList();
    }

    /** Those of one account, one after the other, so that they share their reads. */
    private Map<Grant, Optional<Renewed>> renew(List<Map.Entry<Grant, SessionEnds.Read>> grants) {
        return grants.stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, it -> renew(it.getKey(), it.getValue())));
    }

    /** The grant's time counts from the read, as later ends are unknown. */
    private Optional<Renewed> renew(Grant grant, SessionEnds.Read read) {
        Instant now = clock.instant();
        if (grant.identity().isExpired(now)
                || isSuspended.test(grant.identity().user())
                || read.ends().stream().anyMatch(it -> ends(it, grant) && !isStale(it, now))) {
            return Optional.empty();
        }
        Duration due = due(grant.identity(), read.time());
        return bases.map(it -> it.check(grant, read.time()))
                .orElse(Optional.of(grant))
                .map(it -> new Renewed(sign(it.until(read.time().plus(VALIDITY))), due));
    }

    /**
     * The time until a grant must be renewed: at the latest when its credential expires.
     *
     * @param checked when its login was last checked
     */
    public Duration due(Identity identity, Instant checked) {
        Instant usual = checked.plus(SessionEnds.AGE);
        return Duration.between(
                clock.instant(), identity.expires().filter(usual::isAfter).orElse(usual));
    }

    /** Renews only grants whose credentials are still the present ones. */
    public void compareWith(PresentCredentials credentials) {
        bases = Optional.of(new GrantBases(credentials));
    }

    /** Sets which login names are in a suspended domain. Their grants are not renewed. */
    public void refuse(Predicate<LoginName> suspended) {
        isSuspended = suspended;
    }

    /** Encrypts with the keys of these grants. */
    public Reminders reminders() {
        return new Reminders(keys);
    }

    /**
     * What a token says; empty unless it is valid for this front end.
     *
     * @param frontEnd the name in its certificate; if that is empty, nothing is checked
     */
    public Optional<Grant> read(Octets token, String frontEnd) {
        return Optionals.unless(
                MailError.PERMISSION_DENIED,
                () -> frontEnd.isEmpty() ? decode(token) : check(token, frontEnd));
    }

    /**
     * An end that a wrong clock has put in the future would also end all new logins. By now, those
     * that it was meant for have run out.
     */
    private boolean isStale(SessionEnd end, Instant now) {
        return end.time().isAfter(now) && Clocks.steady(clock).hasPassed(VALIDITY, end.time());
    }

    private static boolean ends(SessionEnd end, Grant grant) {
        SessionFilter ended =
                end.credential().equals(SessionEnd.ALL)
                        ? new SessionFilter.OfAccount(end.account())
                        : new SessionFilter.OfCredential(end.account(), end.credential());
        return !grant.began().isAfter(end.time())
                && ended.matches(grant.identity(), grant.session());
    }

    /**
     * Makes every node refuse to renew the grants of logins that have begun by now.
     *
     * @param credential ends only logins with it, or {@link SessionEnd#ALL}
     */
    public void end(AccountId account, String credential) {
        sessionEnds.add(new SessionEnd(account, credential, Instant.ofEpochMilli(clock.millis())));
    }

    /** Deletes the keys of grants that are no longer valid, and the records of their ends. */
    public void deleteOldRecords() {
        keys.deleteOld();
        records.deleteSessionEnds(Clocks.steady(clock).ago(GrantKeys.AGE));
    }

    /** Signs with a new key from now on, if the store cannot return the present one. */
    public void checkKey() {
        keys.checkOwn();
    }

    /**
     * Returns what a token says, if it is valid for this front end. Otherwise fails with {@code
     * PERMISSION_DENIED} and the reason for the log.
     *
     * @param frontEnd the name in the front end's certificate
     */
    public Grant check(Octets token, String frontEnd) {
        Grant grant = checked.getIfPresent(token);
        if (grant == null) {
            verify(token);
            grant = decode(token);
            checked.put(token, grant);
        }
        if (!grant.frontEnd().equals(frontEnd)) {
            throw refusal("grant of another front end");
        }
        if (!clock.instant().isBefore(grant.end())) {
            throw refusal("expired grant");
        }
        return grant;
    }

    private Octets sign(Grant grant) {
        Octets claims = GrantCodec.encode(grant);
        if (grant.frontEnd().isEmpty()) {
            return Octets.wrap(
                    ByteBuffer.allocate(1 + claims.size())
                            .put(UNSIGNED)
                            .put(claims.asReadOnlyBuffer())
                            .array());
        }
        GrantKeys.Pair key = keys.current();
        return Octets.wrap(
                ByteBuffer.allocate(1 + UUID_OCTETS + SIGNATURE_OCTETS + claims.size())
                        .put(SIGNED)
                        .putLong(key.id().getMostSignificantBits())
                        .putLong(key.id().getLeastSignificantBits())
                        .put(key.sign(claims.toArray()))
                        .put(claims.asReadOnlyBuffer())
                        .array());
    }

    private void verify(Octets token) {
        ByteBuffer parts = token.asReadOnlyBuffer();
        if (parts.remaining() <= 1 + UUID_OCTETS + SIGNATURE_OCTETS || parts.get() != SIGNED) {
            throw refusal(token.size() == 0 ? "no grant" : "unsigned grant");
        }
        UUID id = new UUID(parts.getLong(), parts.getLong());
        GrantKeys.Pair key = keys.find(id).orElseThrow(() -> refusal("grant with an unknown key"));
        byte[] signature = new byte[SIGNATURE_OCTETS];
        parts.get(signature);
        if (!key.isValid(signature, Octets.copyOf(parts).toArray())) {
            throw refusal("forged grant");
        }
    }

    private static Grant decode(Octets token) {
        ByteBuffer parts = token.asReadOnlyBuffer();
        int header =
                parts.hasRemaining() && parts.get(0) == SIGNED
                        ? 1 + UUID_OCTETS + SIGNATURE_OCTETS
                        : 1;
        if (parts.remaining() < header) {
            throw refusal("malformed grant");
        }
        return GrantCodec.decode(Octets.copyOf(parts.position(header)));
    }

    private static MailException refusal(String reason) {
        return new MailException(MailError.PERMISSION_DENIED, reason);
    }
}
