package io.culver.accounts.source.ldap;

import io.culver.accounts.directory.NameForms;
import io.culver.model.Secret;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * An LDAP directory, and how it names its users.
 *
 * @param servers with equal content, as {@code ldaps://host:port} or {@code ldap://host:port}
 * @param startTls whether connections to {@code ldap} addresses are encrypted by StartTLS
 * @param trust for connections with TLS
 * @param bindDn as whom to search; anonymously if empty
 * @param base the entry below which users are searched
 * @param filter finds a user; {@code {user}} stands for the name that the user entered
 * @param nameAttribute the attribute with the login name of the user's account
 * @param groupsAttribute the attribute with the user's groups; empty if Culver keeps them
 * @param addsAccounts whether users without an account get one
 * @param forms in which a name is searched for
 */
public record LdapConfig(
        List<String> servers,
        boolean startTls,
        SSLContext trust,
        String bindDn,
        Secret bindPassword,
        String base,
        String filter,
        String nameAttribute,
        String groupsAttribute,
        List<String> idAttributes,
        boolean addsAccounts,
        NameForms forms) {
    public LdapConfig {
        servers = List.copyOf(servers);
        idAttributes = List.copyOf(idAttributes);
        if (idAttributes.stream().anyMatch(it -> it.contains(" "))) {
            throw new IllegalArgumentException("separate the id-attributes by commas");
        }
    }
}
