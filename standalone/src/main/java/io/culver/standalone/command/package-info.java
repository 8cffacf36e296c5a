/**
 * The commands of {@code culver}. Most are {@link io.culver.node operations}, from which {@code
 * OperationCommand} is made. Those that need this process or its disk, such as {@code serve} and
 * {@code import}, have a class each. {@code CommandTree} joins both kinds.
 *
 * <p>Commands that call a server find it by its data directory, through {@code RunningService}.
 */
@NullMarked
package io.culver.standalone.command;

import org.jspecify.annotations.NullMarked;
