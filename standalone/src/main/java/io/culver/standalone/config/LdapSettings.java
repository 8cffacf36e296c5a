package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** Logins by passwords that an LDAP directory knows. */
@Singleton
public record LdapSettings(
        @Property(name = "culver.ldap.servers") String servers,
        @Property(name = "culver.ldap.start-tls") boolean startTls,
        @Property(name = "culver.ldap.authority") String authority,
        @Property(name = "culver.ldap.bind-dn") String bindDn,
        @Property(name = "culver.ldap.password-file") String passwordFile,
        @Property(name = "culver.ldap.base") String base,
        @Property(name = "culver.ldap.filter") String filter,
        @Property(name = "culver.ldap.name-attribute") String nameAttribute,
        @Property(name = "culver.ldap.groups-attribute") String groupsAttribute,
        @Property(name = "culver.ldap.add-accounts") boolean addAccounts,
        @Property(name = "culver.ldap.has-all-users") boolean hasAllUsers,
        @Property(name = "culver.ldap.id-attributes") String idAttributes) {}
