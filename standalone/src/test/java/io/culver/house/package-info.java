/** Tests that documents and manifests match the program. */
@NullMarked
package io.culver.house;

import org.jspecify.annotations.NullMarked;
