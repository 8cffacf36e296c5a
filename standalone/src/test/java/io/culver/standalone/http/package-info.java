/** The HTTP API, as its clients see it. */
@NullMarked
package io.culver.standalone.http;

import org.jspecify.annotations.NullMarked;
