/**
 * The pages: a class for each entry of the menu, with its routes. Their templates are in {@code
 * src/main/jte}.
 *
 * <p>Start reading at {@code AppPasswordsPage}, which has the usual shape. Its {@code ROUTES} map
 * paths to static methods that take a {@code Visit}. A GET only reads, and shows a template. A POST
 * runs an operation, and usually redirects to a page that reports the result; its route also names
 * the form to show again after a failure.
 *
 * <p>A new page needs its routes in {@code Pages.ALL}, a template, and its texts in each language
 * (package {@code text}). For an entry in the {@code Menu}, it names an operation: the entry is
 * shown to the callers who may run that. A page about an account serves its user and support alike.
 *
 * <p>Classes whose names do not end in {@code Page} support the pages. For example, {@code
 * Confirmation} asks before a change that cannot be taken back, {@code Listing} joins the short
 * pages of an operation, and {@code Sentences} has what several pages say about mail.
 *
 * <p>Pages keep nothing between requests.
 */
@NullMarked
package io.culver.http.console.page;

import org.jspecify.annotations.NullMarked;
