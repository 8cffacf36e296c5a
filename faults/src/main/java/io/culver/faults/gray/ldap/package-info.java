/** The LDAP server of a gray storm. */
@NullMarked
package io.culver.faults.gray.ldap;

import org.jspecify.annotations.NullMarked;
