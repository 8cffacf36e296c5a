package io.culver.node.frame.access;

import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.session.OpenSessions;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.SessionFilter;
import io.culver.node.frame.api.AccountOrSession;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.RecordWriter;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.TextForms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The one place that decides what a caller may do and see. It knows no operation by name: it reads
 * the {@link Description} and the types of the arguments and results.
 */
public final class Access {
    /** Stands in results for a name that the caller may not see. */
    public static final LoginName HIDDEN = new LoginName("(other-domain)");

    private final AccountDirectory directory;
    private final NameForms forms;
    private final Administrators administrators;
    private final ActingUsers actingUsers;
    private final OpenSessions sessions;
    private final Consents consents;

    Access(
            AccountDirectory directory,
            NameForms forms,
            Administrators administrators,
            ActingUsers actingUsers,
            OpenSessions sessions,
            Consents consents) {
        this.directory = directory;
        this.forms = forms;
        this.administrators = administrators;
        this.actingUsers = actingUsers;
        this.sessions = sessions;
        this.consents = consents;
    }

    /**
     * Fails with {@code PERMISSION_DENIED} without the right. A name of another domain gets {@code
     * NO_SUCH_ACCOUNT}, whether or not it exists.
     */
    public void check(Operation<?, ?> operation, Caller caller) {

        Description description = OperationType.of(operation).description();
        if (caller.isOperator() || description.right() == Right.LOGIN) {
            return;
        }
        if (caller.owesPassword() && !description.forNewPassword()) {
            throw denied("a new password is demanded: change it first");
        }
        requireAnyUse(description, caller);
        if (caller.isByLink()
                && description.users()
                && !description.reads()
                && !description.byLink()) {
            throw denied("a login link does not allow this: log in yourself");
        }
        List<Object> arguments = new ArrayList<>();
        collect(operation, arguments);
        if (!isOwnBusiness(operation, caller)) {
            requireRight(description, caller);
            long named =
                    arguments.stream()
                            .filter(it -> requireInScope(it, description, caller))
                            .count();
            if (named == 0 && !caller.hasAllDomains() && !description.limitsItself()) {
                throw denied("this needs the rights for all domains, or the name of an account");
            }
        }
        arguments.stream()
                .filter(Scoped.class::isInstance)
                .forEach(it -> ((Scoped) it).requireVisible(caller, this));
    }

    /** Fails with {@code PERMISSION_DENIED} if an argument is the file of somebody else. */
    public static void requireFiles(Operation<?, ?> operation, Caller caller, StoredFiles files) {
        List<Object> arguments = new ArrayList<>();
        collect(operation, arguments);
        arguments.stream()
                .filter(StoredFile.class::isInstance)
                .forEach(it -> files.requireAccess(caller, (StoredFile) it));
    }

    /** Fails if no arguments would let the caller call the operation. */
    public static void requireAnyUse(Description description, Caller caller) {
        if (description.right() != Right.LOGIN) {
            requireToken(caller);
        }
        if (!description.users() || caller.account().isEmpty()) {
            requireRight(description, caller);
        }
    }

    private static void requireToken(Caller caller) {
        if (!caller.rights().contains(Right.TOKEN)) {
            throw Token.refusal("a token is needed");
        }
    }

    /** Whether a user calls it for their own account. */
    private boolean isOwnBusiness(Operation<?, ?> operation, Caller caller) {
        Description description = OperationType.of(operation).description();
        if (!description.users() || caller.account().isEmpty()) {
            return false;
        }
        return accountOf(operation)
                .map(name ->
                        directory
                                .findQuickly(name)
                                .filter(it -> caller.owns(it.account()))
                                .isPresent())
                .orElse(description.limitsItself() && !caller.isAdministrator());
    }

    private static Optional<LoginName> accountOf(Operation<?, ?> operation) {
        return OperationType.of(operation).arguments().stream()
                .filter(it -> it.name().equals("account") || it.type() == AccountOrSession.class)
                .<Object>flatMap(it -> it.values(operation).stream())
                .map(it -> it instanceof AccountOrSession either ? either.login() : it)
                .filter(LoginName.class::isInstance)
                .map(LoginName.class::cast)
                .reduce((_, _) -> HIDDEN); // several accounts are nobody's own
    }

    private static void requireRight(Description description, Caller caller) {
        if (!caller.rights().contains(description.right())
                && Stream.of(description.orRights()).noneMatch(caller.rights()::contains)) {
            throw denied(
                    description.name()
                            + " needs the right "
                            + TextForms.format(description.right()));
        }
        if (caller.isReadOnly() && !description.reads()) {
            throw denied("this administrator may only read");
        }
    }

    private static void collect(Object record, List<Object> values) {
        for (Field field : Field.allOf(record.getClass())) {
            for (Object value : field.values(record)) {
                values.add(value);
                if (value instanceof Record && !TextForms.has(value.getClass())) {
                    collect(value, values);
                }
            }
        }
    }

    /** Returns whether the argument names something that has a domain. */
    private boolean requireInScope(Object argument, Description description, Caller caller) {

        switch (argument) {
            case LoginName name -> requireAccount(caller, name, description);
            case AccountOrSession either ->
                    requireAccount(caller, accountBehind(either, caller), description);
            case GroupName group when !has(caller, group.identifier()) ->
                    throw new MailException(
                            MailError.NO_SUCH_ACCOUNT, "no such group in your domains: " + group);
            case DomainName domain -> requireDomain(caller, domain);
            case GroupName _, Scoped _ -> {}
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Fails with {@code NO_SUCH_ACCOUNT} unless the domain is one of the caller's. */
    public static void requireDomain(Caller caller, DomainName domain) {
        if (!caller.has(domain)) {
            throw new MailException(
                    MailError.NO_SUCH_ACCOUNT, "no such domain among yours: " + domain);
        }
    }

    private LoginName accountBehind(AccountOrSession either, Caller caller) {
        if (directory.findQuickly(either.login()).isPresent()) {
            return either.login();
        }
        List<LoginName> users = new CopyOnWriteArrayList<>();
        sessions.list(
                new SessionFilter.Named(either.value()),
                page -> page.forEach(it -> users.add(it.user())));
        return users.size() == 1 && has(caller, users.getFirst())
                ? users.getFirst()
                : users.isEmpty() ? either.login() : requireAll(caller, either.login());
    }

    private static LoginName requireAll(Caller caller, LoginName name) {
        if (!caller.hasAllDomains()) {
            throw unknown(name);
        }
        return name;
    }

    /**
     * Fails unless the name, and the account that has it, are in the caller's domains.
     *
     * @param isChange then an administrator's account needs the right SYSTEM: a new password would
     *     give its rights to the caller
     */
    public void requireAccount(Caller caller, LoginName name, boolean isChange) {
        if (!isChange && caller.rights().contains(Right.SYSTEM)) {
            return;
        }
        visible(caller, name).filter(_ -> isChange).ifPresent(it -> requireUnprotected(caller, it));
    }

    private void requireAccount(Caller caller, LoginName name, Description description) {
        // A legal hold changes nothing in the account, and may concern an administrator.
        boolean isChange = !description.reads() && description.right() != Right.HOLDS;
        if (!isChange && caller.rights().contains(Right.SYSTEM)) {
            return;
        }
        visible(caller, name)
                .filter(_ -> isChange)
                .ifPresent(it -> requireUnprotected(caller, it, description.givesNoAccess()));
    }

    /** Fails for a name of another domain. Returns its account, except for the operator. */
    private Optional<AccountId> visible(Caller caller, LoginName name) {
        if (caller.isOperator()) {
            return Optional.empty();
        }
        Optional<DirectoryEntry> entry =
                has(caller, name) ? directory.find(name) : Optional.empty();
        if (!has(caller, name) || entry.filter(it -> !has(caller, it.login())).isPresent()) {
            throw unknown(name);
        }
        return entry.map(DirectoryEntry::account);
    }

    /** Fails if the account has rights over others, and the caller may not change it. */
    public void requireUnprotected(Caller caller, AccountId account) {
        requireUnprotected(caller, account, false);
    }

    private void requireUnprotected(Caller caller, AccountId account, boolean givesNoAccess) {
        if (caller.isOperator() || caller.owns(account)) {
            return;
        }
        if (caller.rights().contains(Right.SYSTEM)) {
            if (!givesNoAccess) {
                requireNoOtherOfficer(caller, account);
            }
            return;
        }
        administrators.of(account).ifPresent(it -> requireOwnSupport(caller, it, givesNoAccess));
        if (actingUsers.contains(account)) {
            throw denied("changing an account that acts for others needs the right system");
        }
    }

    /**
     * By the password of support that another has appointed, the caller could outlast their own
     * rights.
     */
    private void requireOwnSupport(Caller caller, Administrator other, boolean givesNoAccess) {
        if (!other.isAppointment()
                || !caller.rights().contains(Right.ACCOUNTS)
                || !caller.has(other.domains().getFirst())) {
            throw denied("changing an administrator's account needs the right system");
        }
        boolean endsWithCaller =
                administrators.chainOf(other).members().stream()
                        .anyMatch(it -> Callers.isOf(it, caller.key()));
        if (!givesNoAccess && !endsWithCaller) {
            throw denied(
                    "somebody else has appointed this user as support: first dismiss them by support remove");
        }
    }

    /** The right system does not include the right holds, which a new password would give. */
    private void requireNoOtherOfficer(Caller caller, AccountId account) {
        if (administrators
                .ofIfSound(account)
                .filter(it -> it.isOfficer() && !Callers.isOf(it, caller.key()))
                .isPresent()) {
            throw denied("only the operator changes an account that has the right holds");
        }
    }

    /** Fails unless the caller has the right that this file needs. */
    public static void requireReadable(Caller caller, StoredFile file, StoredFiles files) {
        Right needed = files.rightToRead(file);
        if (!caller.rights().contains(needed)) {
            throw denied("this file needs the right " + TextForms.format(needed));
        }
    }

    /** Returns the caller, if they may upload or download some files. */
    public static Caller requireFiles(Caller caller, boolean isUpload) {
        requireToken(caller);
        if (!isUpload && caller.rights().contains(Right.HOLDS)) {
            return caller;
        }
        if (!caller.rights().contains(Right.CONTENT) || (isUpload && caller.isReadOnly())) {
            throw denied("files need the right content, and uploads the right to make changes");
        }
        return caller;
    }

    /**
     * Whether the name is in one of the caller's domains. Reads nothing. All its forms must be:
     * with the default domain behind it, a name of any domain finds its account.
     */
    public boolean has(Caller caller, LoginName name) {
        return caller.hasAllDomains()
                || forms.of(name).stream()
                        .allMatch(it -> forms.domainOf(it).filter(caller::has).isPresent());
    }

    /** A result as JSON, without what the caller may not see. */
    public String shown(Operation<?, ?> operation, Record result, Caller caller) {

        Supplier<Boolean> hidesNames =
                once(() ->
                        caller.isAdministrator()
                                && !caller.hasAllDomains()
                                && !isOwnBusiness(operation, caller));
        Supplier<Boolean> showsText = once(() -> readsMail(operation, caller));
        return RecordWriter.ofResults((field, value) ->
                        switch (value) {
                            case LoginName name
                                    when !has(caller, name)
                                            && !caller.name().equals(Optional.of(name))
                                            && hidesNames.get() ->
                                    hidden(field.isList(), HIDDEN);
                            case GroupName group
                                    when !has(caller, group.identifier()) && hidesNames.get() ->
                                    hidden(field.isList(), new GroupName(HIDDEN.value()));
                            case DomainName domain when !caller.has(domain) && hidesNames.get() ->
                                    hidden(field.isList(), new DomainName(HIDDEN.value()));
                            case PrivateText _ when !showsText.get() ->
                                    hidden(!field.isRequired(), new PrivateText(""));
                            default -> Optional.of(value);
                        })
                .write(result);
    }

    /** Most results need neither answer, and some need them a thousand times. */
    private static Supplier<Boolean> once(Supplier<Boolean> question) {
        List<Boolean> answer = new ArrayList<>(1);
        return () -> {
            if (answer.isEmpty()) {
                answer.add(question.get());
            }
            return answer.getFirst();
        };
    }

    private static Optional<Object> hidden(boolean isLeftOut, Object instead) {
        return isLeftOut ? Optional.empty() : Optional.of(instead);
    }

    /** Whether the caller sees senders and subjects in the result of this operation. */
    public boolean readsMail(Operation<?, ?> operation, Caller caller) {

        if (caller.isOperator()
                || OperationType.of(operation).description().right() == Right.CONTENT) {
            return true;
        }
        return accountOf(operation)
                .flatMap(directory::findQuickly)
                .map(DirectoryEntry::account)
                .filter(it -> caller.owns(it) || consents.isGiven(it))
                .isPresent();
    }

    /**
     * The refusal of a name that an account has. It names only an account of the caller's domains.
     */
    public MailException taken(Caller caller, DirectoryEntry holder, String advice) {
        String who = has(caller, holder.login()) ? holder.login().value() : "another account";
        return new MailException(
                MailError.ALREADY_EXISTS, "The name is taken by " + who + "; " + advice);
    }

    private static MailException unknown(LoginName name) {
        return new MailException(
                MailError.NO_SUCH_ACCOUNT, "no such account in your domains: " + name);
    }

    private static MailException denied(String text) {
        return new MailException(MailError.PERMISSION_DENIED, text);
    }
}
