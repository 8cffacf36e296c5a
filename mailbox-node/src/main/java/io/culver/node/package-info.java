/**
 * What operators can do: a record for each operation, with its arguments, right, work and result.
 * {@code Operations} lists them. They know neither the command line nor gRPC, which are made from
 * that list.
 */
@NullMarked
package io.culver.node;

import org.jspecify.annotations.NullMarked;
