package io.culver.node.frame.walk.job;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.Optional;

/**
 * The account for which a job runs.
 *
 * @param login its name when it was listed; absent if it was listed by its id
 * @param argument each job defines its own
 */
public record JobOrder(AccountId account, Optional<LoginName> login, String argument) {}
