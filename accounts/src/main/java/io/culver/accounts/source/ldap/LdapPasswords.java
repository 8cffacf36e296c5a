package io.culver.accounts.source.ldap;

import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.DereferencePolicy;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnectionPool;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Outage;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Neighbour;
import io.culver.model.Secret;
import io.culver.model.SickNeighbour;
import io.culver.model.time.Clocks;
import io.culver.runtime.probe.SlowCalls;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds users in an LDAP directory, and verifies their passwords by binding as them. */
public final class LdapPasswords
        implements IdentitySources.Passwords, IdentitySources.Users, AutoCloseable {
    /** A node that has no further request does not learn that the directory is back. */
    private static final Duration LATELY = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(LdapPasswords.class);

    /** What the filter has in place of the user's name. */
    private static final String USER = "{user}";

    private static final SickNeighbour SERVER = SickNeighbour.of(SickNeighbour.Kind.SLOW_LDAP);

    /** Results of a bind that are about the user, not about the server. RFC 4513 §5.1.3 */
    private static final Set<ResultCode> REFUSALS =
            Set.of(
                    ResultCode.INVALID_CREDENTIALS,
                    ResultCode.INAPPROPRIATE_AUTHENTICATION,
                    ResultCode.CONSTRAINT_VIOLATION,
                    ResultCode.NO_SUCH_OBJECT,
                    ResultCode.UNWILLING_TO_PERFORM);

    private final LdapConfig config;
    private final boolean hasAllUsers;
    private final DN nobody;
    private final LDAPConnectionPool searches;
    private final LDAPConnectionPool binds;
    private final Outage outage;
    private final SlowCalls slowCalls;
    private volatile Instant lastFailure = Instant.EPOCH;
    private final Clock clock;
    private final Consumer<Duration> pause;

    /** How long the last bind as an existing user took. */
    private volatile Duration bindTime = Duration.ZERO;

    /**
     * Opens no connection before the first login.
     *
     * @throws IllegalArgumentException if a setting cannot be used
     */
    public LdapPasswords(LdapConfig config, Clock clock, Consumer<Duration> pause) {
        this(config, true, clock, pause);
    }

    /** The same for a directory that may lack users on purpose. */
    public LdapPasswords(
            LdapConfig config, boolean hasAllUsers, Clock clock, Consumer<Duration> pause) {
        this.config = config;
        this.hasAllUsers = hasAllUsers;
        this.clock = Clocks.monotonic(clock);
        this.pause = pause;
        slowCalls = new SlowCalls(clock);
        if (!config.filter().contains(USER)) {
            throw new IllegalArgumentException(
                    "the filter %s has no {user} for the user's name, as in (uid={user})"
                            .formatted(config.filter()));
        }
        try {
            nobody = new DN(new RDN("cn", "nobody"), new DN(config.base()));
            var _ = filter(new LoginName("anybody"));
        } catch (LDAPException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        var servers = new LdapServers(config.servers(), clock);
        searches = LdapConnections.searches(config, servers);
        binds = LdapConnections.binds(config, servers);
        outage = new Outage(log, String.join(", ", config.servers()));
    }

    /**
     * Refuses empty passwords, as an LDAP server may accept them as an unauthenticated bind. RFC
     * 4513 §5.1.2
     */
    @Override
    public Optional<ExternalUser> verify(LoginName user, Secret password) {
        if (password.length() == 0 || password.length() > AccountLimits.PASSWORD_OCTETS) {
            return Optional.empty();
        }
        return slowCalls.time(SERVER, () -> findAndBind(user, password));
    }

    private Optional<ExternalUser> findAndBind(LoginName user, Secret password) {
        try {
            Optional<SearchResultEntry> entry = entry(user);
            boolean isRight = bindEvenly(entry, password);
            outage.end();
            return entry.filter(_ -> isRight).map(this::user);
        } catch (LDAPException e) {
            throw unavailable(e);
        }
    }

    @Override
    public Optional<LoginName> find(LoginName address) {
        return slowCalls.time(SERVER, () -> loginOf(address));
    }

    private Optional<LoginName> loginOf(LoginName address) {
        try {
            Optional<SearchResultEntry> entry = entry(address);
            outage.end();
            return entry.map(this::login);
        } catch (LDAPException e) {
            throw unavailable(e);
        }
    }

    @Override
    public boolean hasAllUsers() {
        return hasAllUsers;
    }

    @Override
    public boolean hasEntries() {
        return true;
    }

    /**
     * Users may type another name than their account has, so the filter is also tried with any
     * name.
     */
    @Override
    public Set<IdentitySources.Entry> entries(Set<LoginName> names) {
        try {
            List<Filter> ways = new ArrayList<>();
            for (LoginName name :
                    names.stream().flatMap(it -> config.forms().of(it).stream()).toList()) {
                ways.add(
                        Filter.createANDFilter(
                                Filter.createEqualityFilter(config.nameAttribute(), name.value()),
                                Filter.createORFilter(filter(name), anyUser())));
            }
            return entries(Filter.createORFilter(ways));
        } catch (LDAPException e) {
            throw unavailable(e);
        }
    }

    @Override
    public Set<IdentitySources.Entry> renamedEntries(Set<String> ids) {
        List<Filter> ways = new ArrayList<>();
        for (String attribute : config.idAttributes()) {
            ids.forEach(it ->
                    ways.add(Filter.createEqualityFilter(attribute, HexFormat.of().parseHex(it))));
        }
        if (!config.addsAccounts() || ways.isEmpty()) {
            return Set.of();
        }
        try {
            // An entry whose name was removed has lost its mail.
            Filter hasName = Filter.createPresenceFilter(config.nameAttribute());
            return entries(Filter.createANDFilter(Filter.createORFilter(ways), hasName, anyUser()));
        } catch (LDAPException e) {
            throw unavailable(e);
        }
    }

    private Filter anyUser() throws LDAPException {
        return Filter.create(config.filter().replace(USER, "*").replaceAll("\\*+", "*"));
    }

    private Set<IdentitySources.Entry> entries(Filter filter) throws LDAPException {
        var request = new SearchRequest(config.base(), SearchScope.SUB, filter, attributes());
        request.setTimeLimitSeconds((int) LdapConnections.PATIENCE.toSeconds());
        List<SearchResultEntry> found =
                Objects.requireNonNull(searches.search(request).getSearchEntries());
        outage.end();
        return found.stream()
                .map(it ->
                        new IdentitySources.Entry(
                                id(it).orElse(""), groups(it), PasswordTimes.in(it)))
                .collect(Collectors.toSet());
    }

    private ExternalUser user(SearchResultEntry entry) {
        return new ExternalUser(
                        login(entry), config.addsAccounts(), Optional.empty(), groups(entry))
                .withPasswordOf(PasswordTimes.in(entry))
                .withEntry(
                        config.idAttributes().isEmpty()
                                ? Optional.empty()
                                : Optional.of(id(entry).orElse("")));
    }

    /** In hexadecimal, as that of Active Directory is binary. */
    private Optional<String> id(SearchResultEntry entry) {
        return config.idAttributes().stream()
                .filter(entry::hasAttribute)
                .map(it -> HexFormat.of().formatHex(entry.getAttributeValueBytes(it)))
                .filter(it -> !it.isEmpty())
                .findFirst();
    }

    @Override
    public boolean hasFailedLately() {
        return outage.isOn() && lastFailure.plus(LATELY).isAfter(clock.instant());
    }

    @Override
    public List<SickNeighbour> slowServers() {
        return slowCalls.servers();
    }

    /** As {@link Outage#reportTo}. */
    public void reportOutagesTo(Consumer<Exception> taker) {
        outage.reportTo(taker);
    }

    private MailException unavailable(LDAPException cause) {
        lastFailure = clock.instant();
        outage.begin(cause);
        return Neighbour.LDAP.failure();
    }

    private Optional<SearchResultEntry> entry(LoginName user) throws LDAPException {
        for (LoginName form : config.forms().of(user)) {
            Optional<SearchResultEntry> entry = search(form);
            if (entry.isPresent()) {
                return entry;
            }
        }
        return Optional.empty();
    }

    /** Fails if the base does not exist, which must not look as if no user did. */
    private Optional<SearchResultEntry> search(LoginName user) throws LDAPException {
        var request =
                new SearchRequest(
                        config.base(),
                        SearchScope.SUB,
                        DereferencePolicy.NEVER,
                        1,
                        (int) LdapConnections.PATIENCE.toSeconds(),
                        false,
                        filter(user),
                        attributes());
        try {
            List<SearchResultEntry> found = searches.search(request).getSearchEntries();
            return found == null ? Optional.empty() : found.stream().findFirst();
        } catch (LDAPException e) {
            if (e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED)) {
                throw refusal("The LDAP filter finds several entries for this user");
            }
            throw e;
        }
    }

    private String[] attributes() {
        return Stream.of(
                        List.of(config.nameAttribute(), config.groupsAttribute()),
                        config.idAttributes(),
                        PasswordTimes.ATTRIBUTES)
                .flatMap(List::stream)
                .filter(it -> !it.isEmpty())
                .toArray(String[]::new);
    }

    private Optional<Set<GroupName>> groups(SearchResultEntry entry) {
        if (config.groupsAttribute().isEmpty()) {
            return Optional.empty();
        }
        if (entry.getAttributes().stream().anyMatch(this::isRangeOfGroups)) {
            return Optional.of(Set.of(GroupName.UNKNOWN));
        }
        String[] values = entry.getAttributeValues(config.groupsAttribute());
        Stream<String> groups = values == null ? Stream.empty() : Arrays.stream(values);
        return Optional.of(Groups.valid(groups.map(LdapPasswords::groupName)));
    }

    /**
     * Of too many values, Active Directory returns only a part, as {@code memberOf;range=0-1499}.
     * That is far more than a user can have here, so the rest is not requested.
     */
    private boolean isRangeOfGroups(Attribute attribute) {
        return attribute.getBaseName().equalsIgnoreCase(config.groupsAttribute())
                && attribute.getOptions().stream().anyMatch(it -> it.matches("(?i)range=.*"));
    }

    /** Of {@code cn=staff,ou=groups,dc=example,dc=org}, the name is {@code staff}. */
    private static String groupName(String value) {
        try {
            RDN first = new DN(value).getRDN();
            return first == null ? value : first.getAttributeValues()[0];
        } catch (LDAPException _) {
            return value;
        }
    }

    private Filter filter(LoginName user) throws LDAPException {
        return Filter.create(config.filter().replace(USER, Filter.encodeValue(user.value())));
    }

    /**
     * Servers hash passwords only for existing users. So that the time does not reveal which exist,
     * the bind for an unknown one is made to last as long as the last bind of a known one.
     */
    private boolean bindEvenly(Optional<SearchResultEntry> entry, Secret password)
            throws LDAPException {
        Instant began = clock.instant();
        boolean isRight = bind(entry.isPresent() ? entry.get().getParsedDN() : nobody, password);
        Duration time = Duration.between(began, clock.instant());
        if (entry.isEmpty()) {
            pause.accept(bindTime.minus(time));
        } else if (time.compareTo(LdapConnections.PATIENCE) < 0) { // not one that was repeated
            bindTime = time;
        }
        return isRight;
    }

    private boolean bind(DN dn, Secret password) throws LDAPException {
        try {
            var _ = binds.bind(new SimpleBindRequest(dn, password.reveal()));
            return true;
        } catch (LDAPException e) {
            if (REFUSALS.contains(e.getResultCode())) {
                return false;
            }
            throw e;
        }
    }

    /** The values of an attribute have no order, so only a single one can name the account. */
    private LoginName login(SearchResultEntry entry) {
        String[] names = entry.getAttributeValues(config.nameAttribute());
        if (names == null || names.length != 1) {
            throw refusal("The user's LDAP entry needs one value of " + config.nameAttribute());
        }
        try {
            return new LoginName(names[0]);
        } catch (IllegalArgumentException e) {
            throw refusal("The user's LDAP entry has no login name in " + config.nameAttribute());
        }
    }

    private static MailException refusal(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }

    @Override
    public void close() {
        searches.close();
        binds.close();
    }
}
