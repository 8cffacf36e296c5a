/** Operations as routes with JSON, and their description in OpenAPI. */
@NullMarked
package io.culver.http.api;

import org.jspecify.annotations.NullMarked;
