/** Tests of the module {@code storage} that store mail in the database. */
@NullMarked
package io.culver.storage.embedded;

import org.jspecify.annotations.NullMarked;
