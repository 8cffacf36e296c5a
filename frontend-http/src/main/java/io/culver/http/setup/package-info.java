/** The documents by which mail programs set themselves up. */
@NullMarked
package io.culver.http.setup;

import org.jspecify.annotations.NullMarked;
