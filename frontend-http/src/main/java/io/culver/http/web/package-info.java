/** Requests and responses, apart from the server that carries them. RFC 9110 */
@NullMarked
package io.culver.http.web;

import org.jspecify.annotations.NullMarked;
