/**
 * Confines a worker before its JVM starts, on Linux. {@link
 * io.culver.search.extract.sandbox.SandboxMain} restricts its own process, and then becomes the
 * worker. It runs without libraries, so this package uses only the JDK.
 */
@NullMarked
package io.culver.search.extract.sandbox;

import org.jspecify.annotations.NullMarked;
