/**
 * What pages say: the texts of each language, and the forms of names, numbers and times.
 *
 * <p>A {@code Language} has the texts of one file {@code TAG.properties}, by their keys. A missing
 * key is a fault: there is no fallback to another language. {@code Words}, where to start reading,
 * joins a language with a reader's time zone and the time of the request. Templates get it as
 * {@code t}.
 *
 * <p>Names of folders, subjects and other values come from people and programs. {@code Words}
 * escapes them wherever it writes markup, and {@code Visible} replaces the characters that would
 * hide or reorder the text around them.
 *
 * <p>Everything here is immutable. The languages are read once, and all requests share them.
 */
@NullMarked
package io.culver.http.console.text;

import org.jspecify.annotations.NullMarked;
