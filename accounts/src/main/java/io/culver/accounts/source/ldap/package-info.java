/**
 * Logins by passwords that an LDAP directory knows. {@link
 * io.culver.accounts.source.ldap.LdapPasswords} searches for the user and binds as them.
 */
@NullMarked
package io.culver.accounts.source.ldap;

import org.jspecify.annotations.NullMarked;
