/**
 * Requests, arguments, references and errors, for any type of data. RFC 8620 §3
 *
 * <p>Start reading at {@code Invocations}. It checks a request that {@code Ijson} has parsed, and
 * makes its calls in their order. For each call, {@code ResultReferences} fills in the results of
 * earlier calls, and the method gets its arguments as a {@code Given}, whose accessors check the
 * types. {@code CallChain} carries creation ids and implicit calls from one call to the next.
 *
 * <p>A method that changes objects collects their results in a {@code SetCall}. {@code PatchObject}
 * is the update of one object, and {@code WrongProperties} collects all that is wrong with it.
 *
 * <p>An error ends one of three things:
 *
 * <ul>
 *   <li>{@code RequestError} refuses the whole request, with an HTTP status.
 *   <li>{@code MethodError} ends one call. If that call has changed something already, the client
 *       gets {@code serverPartialFail} instead.
 *   <li>{@code SetError} (package {@code io.culver.model.email}) refuses one object of a call.
 * </ul>
 *
 * <p>{@code JmapLimits} has the bounds. {@code RequestRooms} enforces those on concurrent requests
 * and on the heap: a request gets a <i>room</i>, and counts there what it reads and builds. The
 * room leases that from {@code TransferMemory}, so counting can fail.
 *
 * <p>All requests share one {@code RequestRooms}, which is thread-safe. A room, a chain and a
 * {@code SetCall} belong to the thread of their request.
 */
@NullMarked
package io.culver.jmap.core;

import org.jspecify.annotations.NullMarked;
