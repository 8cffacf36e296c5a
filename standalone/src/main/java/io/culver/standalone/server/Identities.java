package io.culver.standalone.server;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.LoginMethod;
import io.culver.accounts.source.certificate.ClientCertificates;
import io.culver.accounts.source.ldap.LdapConfig;
import io.culver.accounts.source.ldap.LdapPasswords;
import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.accounts.source.oidc.OpenIdConfig;
import io.culver.accounts.source.oidc.OpenIdConfig.Introspection;
import io.culver.accounts.source.oidc.OpenIdProvider;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.runtime.Waits;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.ConsoleSettings;
import io.culver.standalone.config.LdapSettings;
import io.culver.standalone.config.LoginSettings;
import io.culver.standalone.config.OidcSettings;
import io.culver.standalone.config.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Makes the identity sources of {@code culver.oidc}, {@code culver.ldap} and {@code culver.login}.
 */
final class Identities {
    private Identities() {}

    /** Opens no connection before the first login. */
    static IdentitySources of(Settings settings, Clock clock, Closers closers) {
        LdapSettings ldap = settings.ldap();
        Optional<LdapPasswords> directory =
                ldap.servers().isEmpty()
                        ? Optional.empty()
                        : Optional.of(closers.add(directory(settings, clock)));
        IdentitySources.Passwords passwords =
                directory.isEmpty() ? IdentitySources.NONE.passwords() : directory.get();
        return new IdentitySources(
                methods(settings, clock, closers),
                passwords,
                directory.filter(_ -> ldap.addAccounts()).map(IdentitySources.Users.class::cast));
    }

    /** The login methods that are configured, besides passwords. */
    private static Map<String, LoginMethod> methods(
            Settings settings, Clock clock, Closers closers) {
        Map<String, LoginMethod> methods = new HashMap<>();
        if (!settings.oidc().issuer().isEmpty()) {
            OpenIdProvider provider = closers.add(provider(settings.oidc(), clock));
            methods.put(Credential.TOKEN, provider);
            registration(settings.console())
                    .ifPresent(it -> methods.put(CodeFlow.METHOD, provider.codeFlow(it, clock)));
        } else if (!settings.console().clientId().isEmpty()) {
            throw new ConfigurationException(
                    "culver.oidc.issuer is empty: culver.console.client-id needs it");
        }
        if (!settings.login().clientAuthority().isEmpty()) {
            methods.put(Credential.CERTIFICATE, certificates(settings.login(), clock));
        }
        return methods;
    }

    private static Optional<CodeFlow.Registration> registration(ConsoleSettings console) {
        if (console.clientId().isEmpty()) {
            return Optional.empty();
        }
        URI address =
                console.checkedAddress()
                        .orElseThrow(() ->
                                new ConfigurationException(
                                        "culver.console.address is empty: the provider sends browsers back to it"));
        return Optional.of(
                new CodeFlow.Registration(
                        console.clientId(),
                        secret("culver.console.client-secret-file", console.clientSecretFile()),
                        words(console.scope()),
                        address.resolve("/login/sso/back"),
                        console.acceptProviderSession()));
    }

    private static LoginMethod certificates(LoginSettings login, Clock clock) {
        try {
            return new ClientCertificates(
                    Path.of(login.clientAuthority()), login.certificateAttribute(), clock);
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigurationException(
                    "culver.login.client-authority: cannot use " + login.clientAuthority(), e);
        }
    }

    private static OpenIdProvider provider(OidcSettings oidc, Clock clock) {
        if (words(oidc.audience()).isEmpty()) {
            throw new ConfigurationException(
                    "culver.oidc.audience is empty: name the audience of tokens for Culver, as"
                            + " tokens for other services would open mailboxes, too");
        }
        Introspection introspection = introspection(oidc.introspection());
        if (introspection != Introspection.NEVER && oidc.clientId().isEmpty()) {
            throw new ConfigurationException(
                    "culver.oidc.client-id is empty: introspection needs it");
        }
        try {
            return new OpenIdProvider(
                    new OpenIdConfig(
                            URI.create(oidc.issuer()),
                            trust("culver.oidc.authority", oidc.authority()),
                            Set.copyOf(words(oidc.audience())),
                            Set.copyOf(words(oidc.scope())),
                            Set.copyOf(words(oidc.acr())),
                            Set.copyOf(words(oidc.amr())),
                            oidc.userClaim(),
                            oidc.groupsClaim(),
                            introspection,
                            new OpenIdConfig.Client(
                                    oidc.clientId(),
                                    secret(
                                            "culver.oidc.client-secret-file",
                                            oidc.clientSecretFile())),
                            oidc.addAccounts(),
                            oidc.endSessions(),
                            oidc.linkAccounts()),
                    clock);
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException(
                    "culver.oidc.issuer is " + oidc.issuer() + ": " + wrong.getMessage(), wrong);
        }
    }

    private static Introspection introspection(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "never" -> Introspection.NEVER;
            case "opaque" -> Introspection.OPAQUE;
            case "always" -> Introspection.ALWAYS;
            default ->
                    throw new ConfigurationException(
                            "culver.oidc.introspection is "
                                    + text
                                    + ": give never, opaque or always");
        };
    }

    private static LdapPasswords directory(Settings settings, Clock clock) {
        LdapSettings ldap = settings.ldap();
        try {
            return new LdapPasswords(
                    new LdapConfig(
                            words(ldap.servers()),
                            ldap.startTls(),
                            trust("culver.ldap.authority", ldap.authority()),
                            ldap.bindDn(),
                            secret("culver.ldap.password-file", ldap.passwordFile()),
                            ldap.base(),
                            ldap.filter(),
                            ldap.nameAttribute(),
                            ldap.groupsAttribute(),
                            words(ldap.idAttributes()),
                            ldap.addAccounts(),
                            new NameForms(settings.accounts().checkedDomain())),
                    ldap.hasAllUsers(),
                    clock,
                    Waits::pause);
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException("culver.ldap: " + wrong.getMessage(), wrong);
        }
    }

    static List<String> words(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    private static Secret secret(String key, String file) {
        if (file.isEmpty()) {
            return Secret.of("");
        }
        try {
            return Secret.of(KeyFiles.secret(Path.of(file)).strip());
        } catch (IOException e) {
            throw new ConfigurationException(key + ": cannot read " + file, e);
        }
    }

    /** Trusts the authorities in this PEM file, or those of the JDK if no file is set. */
    private static SSLContext trust(String key, String file) {
        try {
            if (file.isEmpty()) {
                return SSLContext.getDefault();
            }
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            try (InputStream in = Files.newInputStream(Path.of(file))) {
                for (Certificate it :
                        CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                    authorities.setCertificateEntry("authority-" + authorities.size(), it);
                }
            }
            var managers =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(authorities);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new ConfigurationException(
                    key + ": " + file + " has no certificates: " + e.getMessage(), e);
        }
    }
}
