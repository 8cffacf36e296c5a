/**
 * Fetches what only a former primary has, after a forced promotion. It deletes no mail at either
 * site, and can be repeated.
 *
 * <ul>
 *   <li>{@code SiteRescue} leads each {@code Stage} over all slices. {@code RangeRescue} is the job
 *       that the nodes run.
 *   <li>{@code AccountRescue} finds an account's {@code Fork}, and brings its mail through a {@code
 *       MarkedLog}. {@code Targets} and {@code Readers} keep that mail from new readers; {@code
 *       Arrivals} recognizes what was delivered again.
 *   <li>{@code LostRecord}, {@code LostRow} and {@code LostSettings} find the other changes. Each
 *       {@code LostChange} is a revocation that is repeated, or a line of the {@code CommandFile}.
 * </ul>
 */
@NullMarked
package io.culver.node.feature.standby.rescue;

import org.jspecify.annotations.NullMarked;
