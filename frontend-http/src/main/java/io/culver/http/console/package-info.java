/**
 * The console: pages for users, support and administrators. It keeps no state, and only calls
 * operations.
 */
@NullMarked
package io.culver.http.console;

import org.jspecify.annotations.NullMarked;
