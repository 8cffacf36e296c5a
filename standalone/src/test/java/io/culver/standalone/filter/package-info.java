/** What happens to delivered mail: Sieve, simple filters, absence notes and spam training. */
@NullMarked
package io.culver.standalone.filter;

import org.jspecify.annotations.NullMarked;
