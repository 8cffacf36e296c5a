/** What pages say: the texts of each language, and the forms of names, numbers and times. */
@NullMarked
package io.culver.http.console.text;

import org.jspecify.annotations.NullMarked;
