/** Shows by marker words that deleted data are nowhere any more. */
@NullMarked
package io.culver.standalone.erasure;

import org.jspecify.annotations.NullMarked;
