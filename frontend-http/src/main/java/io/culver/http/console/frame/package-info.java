/**
 * What all pages share: the request, its form, links, cookies and failures.
 *
 * <p>Start reading at {@code Visit}. It is all that a page gets: it knows the caller and the
 * account that the page is about, runs operations with the caller's token, and fills a template. A
 * {@code Route} connects a method and a path to such a page.
 *
 * <ul>
 *   <li>{@code Form} has the fields of the query and of the body. A wrong value throws a {@code
 *       Failure.Refusal}, so a page needs no code to report it.
 *   <li>{@code Failure} is why a request was not carried out, with its HTTP status and the key of
 *       its text.
 *   <li>{@code Link} builds addresses within the console.
 *   <li>{@code Cookie} lists all cookies. {@code Preferences} reads those for language, theme and
 *       time zone.
 *   <li>{@code Assets} serves the static files, and {@code Colour} turns a brand's colour into a
 *       stylesheet.
 * </ul>
 *
 * <p>A {@code Visit} lives for one request and is used by its thread alone, so it needs no locks.
 */
@NullMarked
package io.culver.http.console.frame;

import org.jspecify.annotations.NullMarked;
