/** Domains and their administrators. */
@NullMarked
package io.culver.standalone.domain;

import org.jspecify.annotations.NullMarked;
