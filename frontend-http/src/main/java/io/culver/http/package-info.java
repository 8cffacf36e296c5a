/** The HTTP front end: routes of the API, and pages of the console. Both only call operations. */
@NullMarked
package io.culver.http;

import org.jspecify.annotations.NullMarked;
