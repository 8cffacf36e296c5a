/**
 * The rules about layers. They are checked here, as this module has all others on its class path.
 */
@NullMarked
package io.culver.house;

import org.jspecify.annotations.NullMarked;
