package io.culver.node.admin.account;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Uid;
import io.culver.model.Uidls;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fails with {@code NO_SUCH_ACCOUNT}, {@code NO_SUCH_MESSAGE} or {@code INVALID}. */
@Description(
        name = "account uidls",
        right = Right.ACCOUNTS,
        text = {
            "Keeps the UIDLs that another POP3 server gave to messages, or lists the kept ones.",
            "All other messages have a UIDL in the form of culver.pop3.uidl-format."
        })
public record KeepUidls(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(
                        label = "UID=UIDL",
                        text =
                                "A message of INBOX by its UID, with its UIDL. UID= forgets a kept one.")
                List<String> uidls)
        implements Operation<SettingsTopic, KeepUidls.Result> {
    private static final Pattern PAIR = Pattern.compile("([1-9][0-9]{0,9})=(.*)");

    public KeepUidls {
        uidls = List.copyOf(uidls);
    }

    /**
     * What is kept afterwards.
     *
     * @param listed all kept ones, if none was given
     */
    public record Result(int kept, List<Kept> listed) {}

    /** A message of INBOX with its UIDL. */
    public record Kept(long uid, String uidl) {}

    @Override
    public Audit audit() {
        return Audit.of(uidls.isEmpty() ? "list-uidls" : "keep-uidls").withAccount(account);
    }

    @Override
    public Result run(Call<SettingsTopic> on) {
        Map<Uid, String> kept = on.topic().uidls().keep(on.accounts().find(account), parsed());
        return new Result(
                kept.size(),
                kept.entrySet().stream()
                        .filter(_ -> uidls.isEmpty())
                        .map(it -> new Kept(it.getKey().value(), it.getValue()))
                        .toList());
    }

    private Map<Uid, String> parsed() {
        Map<Uid, String> all = new HashMap<>();
        for (String text : uidls) {
            Matcher pair = PAIR.matcher(text);
            if (!pair.matches() || Long.parseLong(pair.group(1)) > Uid.MAX) {
                throw invalid(text, "give UID=UIDL, such as 17=UID4-1234567890");
            }
            if (!pair.group(2).isEmpty() && !Uidls.isValid(pair.group(2))) {
                throw invalid(text, "a UIDL has 1 to 255 characters of ASCII, and no space");
            }
            if (all.put(new Uid(Long.parseLong(pair.group(1))), pair.group(2)) != null) {
                throw invalid(text, "this UID is given twice");
            }
        }
        return all;
    }

    private static MailException invalid(String text, String advice) {
        return new MailException(MailError.INVALID, text + ": " + advice);
    }

    @Override
    public void print(Result result, Output out) {
        if (uidls.isEmpty()) {
            result.listed().forEach(it -> out.line("%d=%s", it.uid(), it.uidl()));
        } else {
            out.line("kept UIDLs: %d", result.kept());
        }
    }
}
