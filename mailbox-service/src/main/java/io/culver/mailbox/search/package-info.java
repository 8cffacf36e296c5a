/**
 * SEARCH, SORT and THREAD, and the stored copies of search indexes. {@link
 * io.culver.mailbox.search.SearchMessages} evaluates criteria on an account's state, and gets the
 * matches of texts from the search service or from a scan.
 */
@NullMarked
package io.culver.mailbox.search;

import org.jspecify.annotations.NullMarked;
