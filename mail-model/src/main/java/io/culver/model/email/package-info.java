/** An account as JMAP shows it: an email is one content, with all its copies. RFC 8621 */
@NullMarked
package io.culver.model.email;

import org.jspecify.annotations.NullMarked;
