package io.culver.node.feature.hold;

import io.culver.accounts.directory.NameForms;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.hold.NameChoice.Candidate;
import io.culver.node.feature.hold.store.Countdown;
import io.culver.node.feature.hold.store.HoldRequest;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Fails as {@link Approvals#begin}. */
@Description(
        name = "hold release",
        audit = "release-hold",
        right = Right.HOLDS,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = {
            "Ends a matter's holds in 30 days. Then all is deleted that only they have kept.",
            "The first call makes a request. Repeat it after a second officer's 'hold approve'."
        })
public record ReleaseHold(
        @Argument(label = "MATTER", text = MatterName.TEXT) MatterName matter,
        @Argument(label = "NAME", text = "Only these accounts. Without any: all of the matter.")
                List<LoginName> accounts,
        @Argument(option = "--id", label = "ID", text = NameChoice.IDS) List<String> ids)
        implements Operation<HoldTopic, ReleaseHold.Released> {
    public record Released(MatterName matter, List<KeptAccount> accounts) {}

    public static ReleaseHold of(String matter, LoginName... accounts) {
        return new ReleaseHold(new MatterName(matter), List.of(accounts), List.of());
    }

    @Override
    public Released run(Call<HoldTopic> on) {
        HoldTopic topic = on.topic();
        Matter found = topic.matters().require(matter, on.caller());
        List<Custodian> chosen = choose(topic.matters().accounts(found), topic.named().forms());
        for (Custodian it : chosen) {
            if (it.hold().isEmpty()) {
                throw new MailException(
                        MailError.CANNOT,
                        "the hold of " + it.id() + " is damaged: first repeat 'hold add'");
            }
        }
        Releases releases = topic.releases();
        if (chosen.stream().anyMatch(it -> it.hold().flatMap(releases::running).isEmpty())) {
            Permit permit =
                    topic.approvals()
                            .begin(on, found, HoldRequest.Purpose.RELEASE, new Done(), chosen);
            chosen.forEach(it -> release(releases, found, it.id()));
            topic.approvals().finish(permit, Optional.empty());
        }
        Map<AccountId, LoginName> names =
                chosen.stream().collect(Collectors.toMap(Custodian::id, Custodian::login));
        return new Released(found.name(), topic.shown(found, names, on.caller()));
    }

    private static void release(Releases releases, Matter matter, AccountId account) {
        HoldStore store = releases.store();
        Optional<Countdown> begun = Optional.of(Countdown.begin(store.clock().instant()));
        store.change(
                account,
                matter.id(),
                stored -> stored.map(it -> it.withRelease(releases.running(it).or(() -> begun))));
    }

    private List<Custodian> choose(List<Custodian> all, NameForms forms) {
        Map<AccountId, LoginName> named =
                NameChoice.choose(
                        accounts,
                        ids,
                        name -> candidates(all, forms.of(name)),
                        "no account of " + matter + " has the name");
        return all.stream().filter(it -> accounts.isEmpty() || named.containsKey(it.id())).toList();
    }

    private static List<Candidate> candidates(List<Custodian> all, List<LoginName> forms) {
        return all.stream()
                .filter(it -> forms.contains(it.login()) || forms.contains(it.firstLogin()))
                .map(it -> new Candidate(it.id(), it.login(), "see 'hold show'"))
                .toList();
    }

    @Override
    public void print(Released result, Output out) {
        if (out.isJson()) {
            out.line("%s", RecordJson.write(result));
            return;
        }
        result.accounts().forEach(it -> out.line("%s", it.line()));
        out.note("until then, 'hold add' cancels the release");
    }
}
