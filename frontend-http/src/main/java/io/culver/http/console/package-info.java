/**
 * The console: pages for users, support and administrators. It keeps no state, and only calls
 * operations.
 *
 * <p>Start reading at {@code Console}. Unless a request is for a static file ({@code Assets}), it
 * takes these steps:
 *
 * <ol>
 *   <li>{@code OtherSites} refuses it if a page of another origin has sent it, unless it only
 *       follows a link.
 *   <li>A {@code Visit} (package {@code frame}) reads its form, and requests from a mailbox node
 *       who is logged in. Without a login, only open routes are served.
 *   <li>The {@code Route} that {@code Pages} (package {@code page}) has for its method and path
 *       runs operations, and fills a template with the reader's {@code Words} (package {@code
 *       text}), or redirects.
 *   <li>An exception becomes a {@code Failure}. It is shown on the route's form if that has one,
 *       and otherwise on a page of its own.
 * </ol>
 *
 * <p>The token of a login and the reader's preferences are in cookies. The console hides what a
 * caller may not do, but the mailbox node checks the rights for each operation.
 *
 * <p>Each request has a virtual thread of its own, and may block. One {@code Console} serves all of
 * them.
 */
@NullMarked
package io.culver.http.console;

import org.jspecify.annotations.NullMarked;
