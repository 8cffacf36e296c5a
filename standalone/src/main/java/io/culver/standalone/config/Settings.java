package io.culver.standalone.config;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.exceptions.BeanContextException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a process: a record for each part. It also has Micronaut's application
 * context, which {@link #close} ends.
 */
public final class Settings implements AutoCloseable {
    /** Micronaut's message about a value that has the wrong type. */
    private static final Pattern WRONG_TYPE =
            Pattern.compile(
                    "property value \\[(.+?)]\\. Unable to convert value \\[(.*?)] to target type"
                            + " \\[(\\w+)]");

    private static final Map<String, String> EXAMPLES =
            Map.of(
                    "boolean", "true or false",
                    "double", "a number such as 0.5",
                    "int", "a whole number",
                    "Duration", "a time such as 10m, 12h or 14d");

    private final ApplicationContext context;

    private Settings(ApplicationContext context) {
        this.context = context;
    }

    /** Takes the given values, and the defaults for all other keys. */
    public static Settings of(Map<String, Object> values) {
        Map<String, Object> all = new HashMap<>(ConfigFile.defaults());
        values.forEach((key, value) -> checkSwitch(key, all.get(key), value));
        values.forEach((key, value) -> all.put(key, Verbatim.of(key, all.get(key), value)));
        all.put("micronaut.server.host", all.get("culver.management.address"));
        all.put("micronaut.server.port", all.get("culver.management.port"));
        all.put("micronaut.server.netty.parent.shutdown-quiet-period", "0s");
        all.put("endpoints.all.enabled", false);
        all.put("endpoints.health.enabled", true);
        all.put("endpoints.health.sensitive", false);
        all.put("endpoints.health.details-visible", "ANONYMOUS");
        // With a full disk, users must still reach the server to read their mail.
        all.put("endpoints.health.disk-space.enabled", false);
        all.put("endpoints.prometheus.enabled", true);
        all.put("endpoints.prometheus.sensitive", false);
        all.put("micronaut.metrics.enabled", true);
        // The server binds these itself, so that it can unbind them.
        all.put("micronaut.metrics.binders.logback.enabled", false);
        all.put("micronaut.metrics.export.prometheus.enabled", true);
        ApplicationContext context =
                ApplicationContext.builder()
                        .properties(all)
                        .banner(false)
                        .deduceEnvironment(false)
                        .build()
                        .start();
        return new Settings(context);
    }

    /** Anything but {@code true} would count as {@code false}. */
    private static void checkSwitch(String key, @Nullable Object standard, Object value) {
        String text = value.toString().toLowerCase(Locale.ROOT);
        if (standard instanceof Boolean && !text.equals("true") && !text.equals("false")) {
            throw new ConfigurationException(key + " is " + value + ": give true or false");
        }
    }

    public ApplicationContext context() {
        return context;
    }

    /** Reads all records, so that a value of the wrong type is found in any of them. */
    public void readAll() {
        for (Class<?> type :
                List.of(
                        ServerSettings.class,
                        ImapSettings.class,
                        Pop3Settings.class,
                        HttpSettings.class,
                        JmapSettings.class,
                        ConsoleSettings.class,
                        SetupSettings.class,
                        HoldSettings.class,
                        NameSettings.class,
                        LmtpSettings.class,
                        AuthSettings.class,
                        LookupSettings.class,
                        SieveSettings.class,
                        FilterSettings.class,
                        LoginSettings.class,
                        LimitSettings.class,
                        ThrottleSettings.class,
                        HandoverSettings.class,
                        MailboxSettings.class,
                        AccountSettings.class,
                        QuotaSettings.class,
                        SpamSettings.class,
                        ExpirySettings.class,
                        SearchSettings.class,
                        ServicesSettings.class,
                        OidcSettings.class,
                        LdapSettings.class,
                        EmbeddedSettings.class,
                        CassandraSettings.class,
                        ObjectSettings.class,
                        AdministrationSettings.class,
                        SiteSettings.class,
                        ManagementSettings.class,
                        TracingSettings.class)) {
            var _ = bound(type);
        }
    }

    public ServerSettings server() {
        return bound(ServerSettings.class);
    }

    public HandoverSettings handover() {
        return bound(HandoverSettings.class).checked();
    }

    public ImapSettings imap() {
        return bound(ImapSettings.class);
    }

    public Pop3Settings pop3() {
        return bound(Pop3Settings.class);
    }

    public EncryptionSettings encryption() {
        return bound(EncryptionSettings.class);
    }

    public HoldSettings holds() {
        return bound(HoldSettings.class);
    }

    public ConsoleSettings console() {
        return bound(ConsoleSettings.class);
    }

    public SetupSettings setup() {
        return bound(SetupSettings.class);
    }

    public JmapSettings jmap() {
        return bound(JmapSettings.class);
    }

    public HttpSettings http() {
        return bound(HttpSettings.class);
    }

    public NameSettings names() {
        return bound(NameSettings.class);
    }

    public LmtpSettings lmtp() {
        return bound(LmtpSettings.class);
    }

    public FilterSettings filters() {
        return bound(FilterSettings.class);
    }

    public AuthSettings auth() {
        return bound(AuthSettings.class);
    }

    public LookupSettings lookup() {
        return bound(LookupSettings.class);
    }

    public SieveSettings sieve() {
        return bound(SieveSettings.class);
    }

    public LoginSettings login() {
        return bound(LoginSettings.class);
    }

    public LimitSettings limits() {
        return bound(LimitSettings.class);
    }

    public ThrottleSettings throttle() {
        return bound(ThrottleSettings.class);
    }

    public MailboxSettings mailbox() {
        return bound(MailboxSettings.class);
    }

    public AccountSettings accounts() {
        return bound(AccountSettings.class);
    }

    public QuotaSettings quota() {
        return bound(QuotaSettings.class);
    }

    public SpamSettings spam() {
        return bound(SpamSettings.class);
    }

    public ExpirySettings expiry() {
        return bound(ExpirySettings.class);
    }

    public SearchSettings search() {
        return bound(SearchSettings.class);
    }

    public ServicesSettings services() {
        return bound(ServicesSettings.class);
    }

    public OidcSettings oidc() {
        return bound(OidcSettings.class);
    }

    public LdapSettings ldap() {
        return bound(LdapSettings.class);
    }

    public EmbeddedSettings embedded() {
        return bound(EmbeddedSettings.class);
    }

    public CassandraSettings cassandra() {
        return bound(CassandraSettings.class);
    }

    public ObjectSettings objects() {
        return bound(ObjectSettings.class);
    }

    public AdministrationSettings administration() {
        return bound(AdministrationSettings.class);
    }

    public SiteSettings site() {
        return bound(SiteSettings.class).checked();
    }

    public ManagementSettings management() {
        return bound(ManagementSettings.class);
    }

    public TracingSettings tracing() {
        return bound(TracingSettings.class);
    }

    private <T> T bound(Class<T> type) {
        try {
            return context.getBean(type);
        } catch (BeanContextException e) {
            throw new ConfigurationException(text(e), e);
        }
    }

    private static String text(RuntimeException failure) {
        String text = String.valueOf(failure.getMessage());
        Matcher wrongType = WRONG_TYPE.matcher(text);
        return wrongType.find()
                ? "%s is %s: give %s"
                        .formatted(
                                wrongType.group(1),
                                wrongType.group(2),
                                EXAMPLES.getOrDefault(wrongType.group(3), wrongType.group(3)))
                : "the configuration is invalid: " + text.replaceAll("\\s+", " ");
    }

    @Override
    public void close() {
        // Micronaut leaves this listener at the JVM, where it keeps all that gauges measure.
        context.getActiveBeanRegistrations(JvmGcMetrics.class).forEach(it -> it.getBean().close());
        context.close();
    }
}
