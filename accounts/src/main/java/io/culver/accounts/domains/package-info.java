/**
 * Domains with a standard quota and limits. {@link io.culver.accounts.domains.HostedDomains} builds
 * the objects, of which a node has one each, and is what operations call. {@link
 * io.culver.accounts.domains.DomainIndex} finds the accounts of a domain, and {@link
 * io.culver.accounts.domains.StandardQuotas} the standard quota of an account. All rows are in the
 * registry.
 */
@NullMarked
package io.culver.accounts.domains;

import org.jspecify.annotations.NullMarked;
