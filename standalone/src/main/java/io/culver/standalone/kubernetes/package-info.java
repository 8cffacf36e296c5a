/** The programs that hooks of the Helm chart run. */
@NullMarked
package io.culver.standalone.kubernetes;

import org.jspecify.annotations.NullMarked;
