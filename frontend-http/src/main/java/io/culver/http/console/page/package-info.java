/**
 * The pages: a class for each entry of the menu, with its routes. Their templates are in {@code
 * src/main/jte}.
 */
@NullMarked
package io.culver.http.console.page;

import org.jspecify.annotations.NullMarked;
