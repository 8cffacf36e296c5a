/** What all pages share. A {@code Visit} lives for one request. */
@NullMarked
package io.culver.http.console.frame;

import org.jspecify.annotations.NullMarked;
