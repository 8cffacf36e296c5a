/** Where mail and passwords may travel without verified TLS. */
@NullMarked
package io.culver.model.privacy;

import org.jspecify.annotations.NullMarked;
