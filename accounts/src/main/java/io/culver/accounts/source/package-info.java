/**
 * Other systems that authenticate users. {@link io.culver.accounts.source.IdentitySources} has a
 * port for each kind; the packages below implement them.
 */
@NullMarked
package io.culver.accounts.source;

import org.jspecify.annotations.NullMarked;
