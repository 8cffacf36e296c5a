/**
 * JMAP's resources over HTTP. {@code JmapFrontend} builds all objects; it keeps nothing but logins.
 * RFC 8620
 */
@NullMarked
package io.culver.jmap;

import org.jspecify.annotations.NullMarked;
