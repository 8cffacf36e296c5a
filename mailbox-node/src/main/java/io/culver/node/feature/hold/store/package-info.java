/**
 * What is stored of legal holds. The row of an account decides whether it is under hold. A matter's
 * list of accounts is an index, which can be rebuilt from those rows.
 */
@NullMarked
package io.culver.node.feature.hold.store;

import org.jspecify.annotations.NullMarked;
