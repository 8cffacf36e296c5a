/**
 * App passwords, second factors, SCRAM keys and the right to act for others: how each is made,
 * checked, stored and sealed.
 */
@NullMarked
package io.culver.accounts.credential;

import org.jspecify.annotations.NullMarked;
