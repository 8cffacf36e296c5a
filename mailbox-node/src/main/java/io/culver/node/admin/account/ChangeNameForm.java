package io.culver.node.admin.account;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NameForm;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Fails with {@code NO_SUCH_ACCOUNT}, or with {@code INVALID} for a form that is not supported. */
@Description(
        name = "account names",
        right = Right.ACCOUNTS,
        text = {
            "Shows or sets how mail clients see the names of an account's mailboxes.",
            "A new form replaces the whole earlier one, from the next login on."
        })
public record ChangeNameForm(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        option = "--separator",
                        label = "CHARACTER",
                        text = "Between the levels of a name: / or a dot. Required for a new form.")
                Optional<String> separator,
        @Argument(
                        option = "--prefix",
                        label = "PREFIX",
                        text = "Before all mailboxes but INBOX, such as INBOX. with its dot.")
                Optional<String> prefix,
        @Argument(
                        option = "--no-utf8",
                        text =
                                "Keeps names in modified UTF-7, by hiding UTF8=ACCEPT and IMAP4rev2.")
                boolean noUtf8,
        @Argument(option = "--reset", text = "Returns to the form of the settings culver.names.")
                boolean reset)
        implements Operation<SettingsTopic, ChangeNameForm.Result> {

    /** The account's own form; empty if it has that of the settings. */
    public record Result(Optional<Form> form) {}

    /** As {@link NameForm}. */
    public record Form(String separator, String prefix, boolean utf8) {}

    private boolean sets() {
        return separator.isPresent() || prefix.isPresent() || noUtf8;
    }

    @Override
    public Audit audit() {
        return Audit.of(sets() || reset ? "set-name-form" : "show-name-form").withAccount(account);
    }

    @Override
    public Result run(Call<SettingsTopic> on) {
        if (sets() && reset) {
            throw new MailException(MailError.INVALID, "give either --reset or a form");
        }
        if (sets() || reset) {
            on.topic()
                    .settings()
                    .setNameForm(account, reset ? Optional.empty() : Optional.of(form()));
        }
        return new Result(
                on.topic()
                        .settings()
                        .nameForm(account)
                        .map(it ->
                                new Form(
                                        String.valueOf(it.separator()),
                                        it.prefix(),
                                        it.offersUtf8())));
    }

    private NameForm form() {
        String between =
                separator
                        .filter(it -> it.length() == 1)
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.INVALID, "give --separator / or --separator ."));
        try {
            NameForm form = NameForm.of(between.charAt(0), prefix.orElse(""));
            return noUtf8 ? form.withoutUtf8() : form;
        } catch (IllegalArgumentException wrong) {
            throw new MailException(MailError.INVALID, String.valueOf(wrong.getMessage()));
        }
    }

    @Override
    public void print(Result result, Output out) {
        result.form()
                .ifPresentOrElse(
                        it ->
                                out.line(
                                        "%s: separator \"%s\", prefix \"%s\", %s",
                                        account,
                                        it.separator(),
                                        it.prefix(),
                                        it.utf8() ? "UTF-8 on request" : "no UTF-8"),
                        () -> out.line("%s: as the settings culver.names", account));
    }
}
