/**
 * JMAP's resources over HTTP: session, API, uploads, downloads and the event stream. RFC 8620
 *
 * <p>Start reading at {@code JmapFrontend}, which builds all objects. It finds the login of a
 * request (package {@code login}), and then chooses by method and path:
 *
 * <ul>
 *   <li>{@code SessionResource} describes the server and the user's accounts.
 *   <li>A request to the API is parsed, and its calls are made by {@code Invocations} (package
 *       {@code core}). {@code Capabilities} lists the methods that they may name; most are in the
 *       packages {@code mail} and {@code user}.
 *   <li>{@code BlobUpload} and {@code BlobDownload} transfer blobs.
 *   <li>{@code EventSource} sends new states to one client, until its login ends at the latest.
 *       {@code PersonalStates} tracks those of quotas, identities and the vacation response for it.
 * </ul>
 *
 * <p>The front end stores nothing. Between requests it keeps only logins, and counts the requests
 * that are running. It reaches mailbox nodes through the ports in {@code io.culver.imap.store},
 * which it shares with IMAP.
 *
 * <p>Each request has a virtual thread of its own, and may block. Requests share {@code
 * JmapFrontend}, {@code SharedLogins} with its logins, and {@code RequestRooms}, which are
 * thread-safe.
 */
@NullMarked
package io.culver.jmap;

import org.jspecify.annotations.NullMarked;
