package io.culver.node.admin.account;

import io.culver.accounts.password.HashSchemes;
import io.culver.accounts.password.Passwords;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.model.NewAccount.Credential;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Adds the accounts of a file that the caller may add, or only finds out which these are. */
final class NewAccounts implements FileRun.Step {
    private final Call<AccountTopic> on;
    private final boolean isPreview;
    private final AtomicLong added = new AtomicLong();
    private final AtomicLong existed = new AtomicLong();

    /** The names of the accounts that were added, each in the form that stands for all others. */
    private final Map<String, Earlier> earlier = new ConcurrentHashMap<>();

    /** As if every line so far had added an account. */
    private final DomainRoom leastRoom;

    private final DomainRoom previewedRoom;

    /** The domains whose last places the lines so far may have taken. */
    private final Set<Optional<DomainName>> nearlyFull = new HashSet<>();

    private record Earlier(long line, Credential credential) {}

    NewAccounts(Call<AccountTopic> on, boolean isPreview) {
        this.on = on;
        this.isPreview = isPreview;
        leastRoom = new DomainRoom(on.topic().domains());
        previewedRoom = new DomainRoom(on.topic().domains());
    }

    long added() {
        return added.get();
    }

    long existed() {
        return existed.get();
    }

    @Override
    public boolean isPreview() {
        return isPreview;
    }

    /** The last places of a domain go to the first lines, as the preview has said. */
    @Override
    public boolean mustWait(NewAccount account) {
        Optional<DomainName> domain = on.topic().forms().domainOf(account.login());
        if (leastRoom.take(account).isPresent()) {
            nearlyFull.add(domain);
        }
        return nearlyFull.contains(domain);
    }

    @Override
    public void take(long line, NewAccount account) {
        List<LoginName> names =
                Stream.concat(Stream.of(account.login()), account.aliases().stream()).toList();
        names.forEach(it -> on.topic().access().requireAccount(on.caller(), it, true));
        Earlier same = earlier.get(key(account.login()));
        if (same != null && isSame(same.credential(), account.credential())) {
            existed.incrementAndGet();
            return;
        }
        names.forEach(this::requireNotEarlier);
        if (!(isPreview ? wouldAdd(account) : on.accounts().add(account))) {
            existed.incrementAndGet();
            return;
        }
        added.incrementAndGet();
        if (isPreview || earlier.size() < AccountFileLimits.REMEMBERED) {
            names.forEach(it -> earlier.put(key(it), new Earlier(line, account.credential())));
        }
        log(account.login(), "");
    }

    /** As the store would compare them, if it had the first one. */
    private boolean isSame(Credential first, Credential second) {
        Credential later = HashSchemes.unwrap(second);
        return switch (HashSchemes.unwrap(first)) {
            case Credential.Hash(var written) ->
                    on.topic().passwords().isSame(HashSchemes.accept(written), later);
            case Credential.Password password -> {
                Passwords.check(later);
                yield later instanceof Credential.Hash || later.equals(password);
            }
        };
    }

    private boolean wouldAdd(NewAccount account) {
        if (!on.accounts().wouldAdd(account)) {
            return false;
        }
        previewedRoom
                .take(account)
                .ifPresent(refusal -> {
                    throw refusal;
                });
        return true;
    }

    private void requireNotEarlier(LoginName name) {
        Earlier other = earlier.get(key(name));
        if (other != null) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "Line %s has the name %s, too".formatted(other.line(), name));
        }
    }

    private String key(LoginName name) {
        return Collections.min(on.topic().forms().of(name), Comparator.comparing(LoginName::value))
                .value();
    }

    @Override
    public void refused(LoginName account, String reason) {
        log(account, reason);
    }

    private void log(LoginName account, String reason) {
        if (!isPreview) {
            Audit.of("add-account").withAccount(account).log(on.caller(), reason);
        }
    }
}
