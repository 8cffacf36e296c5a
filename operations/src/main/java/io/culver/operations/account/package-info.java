/** Accounts with their names, passwords and settings. */
@NullMarked
package io.culver.operations.account;

import org.jspecify.annotations.NullMarked;
