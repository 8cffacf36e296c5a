/**
 * The commands of {@code culver}: a class for each, such as {@code AccountCommand} for {@code
 * culver account}, with a method for each subcommand. New commands are {@link io.culver.operations
 * operations} instead, from which {@code OperationCommand} is made.
 *
 * <p>{@code serve} and {@code demo} start a server in this process and end with it. All others call
 * the server that {@code RunningService} finds by its data directory, and contain only options and
 * output: the work is in {@link io.culver.standalone.administration} and {@link
 * io.culver.transfer}. Options that several commands have are mixins.
 */
@NullMarked
package io.culver.standalone.command;

import org.jspecify.annotations.NullMarked;
