/**
 * The gRPC services of accounts and logins. A service decodes the request, calls the class of its
 * topic, and encodes the result. Calls run on virtual threads and may block.
 */
@NullMarked
package io.culver.accounts.grpc;

import org.jspecify.annotations.NullMarked;
