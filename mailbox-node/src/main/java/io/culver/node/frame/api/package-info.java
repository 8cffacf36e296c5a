/**
 * What topics and operations consist of, and the form of operations in JSON. Front ends, such as
 * the command line, read an operation through {@code OperationType}, and know none by name.
 */
@NullMarked
package io.culver.node.frame.api;

import org.jspecify.annotations.NullMarked;
