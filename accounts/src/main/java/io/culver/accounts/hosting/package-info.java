/**
 * The mail domains that the server hosts, each with a standard quota and limits. {@link
 * io.culver.accounts.hosting.HostedDomains} builds the objects, of which a node has one each, and
 * is what operations call. {@link io.culver.accounts.hosting.DomainIndex} finds the accounts of a
 * domain, and {@link io.culver.accounts.hosting.StandardQuotas} the standard quota of an account.
 * All rows are in the registry.
 */
@NullMarked
package io.culver.accounts.hosting;

import org.jspecify.annotations.NullMarked;
