/**
 * What keeps the log short: the classes of {@code logback.xml}, a quiet start, and a file for audit
 * lines.
 */
@NullMarked
package io.culver.standalone.log;

import org.jspecify.annotations.NullMarked;
