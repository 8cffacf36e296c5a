/** The values that are stored or signed: credentials and grants. */
@NullMarked
package io.culver.accounts.domain;

import org.jspecify.annotations.NullMarked;
