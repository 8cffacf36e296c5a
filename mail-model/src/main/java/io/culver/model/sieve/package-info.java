/**
 * What services share about mail filters: the scripts and ids that an account keeps in its
 * annotations, and what a delivery is sent of them.
 */
@NullMarked
package io.culver.model.sieve;

import org.jspecify.annotations.NullMarked;
