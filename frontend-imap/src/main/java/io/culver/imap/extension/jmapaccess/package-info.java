/** JMAPACCESS. RFC 9698 */
@NullMarked
package io.culver.imap.extension.jmapaccess;

import org.jspecify.annotations.NullMarked;
