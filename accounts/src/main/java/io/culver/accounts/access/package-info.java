/** The stored or signed values that give access to an account: credentials and grants. */
@NullMarked
package io.culver.accounts.access;

import org.jspecify.annotations.NullMarked;
