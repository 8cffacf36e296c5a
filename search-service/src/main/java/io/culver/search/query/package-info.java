/**
 * Search criteria as Lucene queries. They are built in code: no query parser ever reads a client's
 * text. {@link io.culver.search.query.FindMessages} is the entry point, {@link
 * io.culver.search.query.CriteriaQueries} maps each search key to its query.
 *
 * <p><b>What a match is.</b> SEARCH finds substrings (RFC 9051 §6.4.4): a message matches if its
 * text, after {@link io.culver.mime.CaseFolding}, contains the searched text, folded likewise. The
 * index has three kinds of data to find that quickly: terms, pairs of words, and the folded text
 * itself as a stored field. Terms may select too many messages but never miss one; the stored text
 * decides.
 *
 * <p><b>A worked example.</b> Three messages have these bodies:
 *
 * <pre>
 * 1  Bathe quick brown foxes
 * 2  The quick fox is brown
 * 3  In the end, the quick brown bear
 * </pre>
 *
 * <p>{@code SEARCH BODY "the quick bro"} is cut into the tokens {@code the}, {@code quick} and
 * {@code bro} ({@link io.culver.search.query.QueryToken}). The text may begin and end inside a
 * longer word of a body, so each token sets a different condition on the words of a matching body:
 *
 * <table>
 * <caption>Conditions on the words of a body</caption>
 * <tr><th>Token<th>A word of the body<th>Cost<th>Messages
 * <tr><td>{@code the}<td>ends with it<td>reads the whole dictionary<td>1 (bathe), 2, 3
 * <tr><td>{@code quick}<td>is this word<td>one lookup<td>1, 2, 3
 * <tr><td>{@code bro}<td>begins with it<td>reads one range of the dictionary<td>1, 2, 3
 * <tr><td>{@code the quick}<td>is in a pair of words that meet in {@code he qu}<td>one lookup<td>1, 2, 3
 * <tr><td>{@code quick bro}<td>is in a pair of words that meet in {@code ck br}<td>one lookup<td>1, 3
 * </table>
 *
 * <p>{@link io.culver.search.query.BodyQuery} combines these conditions. It leaves out those that
 * read the whole dictionary if the others select few messages anyway. Messages 1 and 3 remain, and
 * {@link io.culver.search.query.BodyScan} searches their stored text: both contain {@code the quick
 * bro}, message 1 within "Bathe".
 *
 * <p>Terms alone decide in two cases: a single word or sign ({@code BODY "quic"} matches each body
 * with a term that contains it), and two short words ({@code BODY "in the"}) in bodies where these
 * words are short, too: such a pair is a term of its own ({@link
 * io.culver.search.index.PairTerms}).
 *
 * <p>A long body is several documents with the message's email id, its <i>pieces</i>. They overlap,
 * so one of them has a usual phrase whole; {@link io.culver.search.query.SpanningScan} finds longer
 * ones. A piece is read only if it may have the {@link io.culver.search.index.Triples} of the text.
 *
 * <p>Each header line is one term, {@code subject: the quick fox}; {@link
 * io.culver.search.query.TermScan} reads the terms that begin with the searched field's name, and
 * {@link io.culver.search.query.LongHeaderScan} the few lines that are too long for a term.
 */
@NullMarked
package io.culver.search.query;

import org.jspecify.annotations.NullMarked;
