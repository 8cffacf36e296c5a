/** Requests, arguments, references and errors, for any type of data. RFC 8620 §3 */
@NullMarked
package io.culver.jmap.core;

import org.jspecify.annotations.NullMarked;
