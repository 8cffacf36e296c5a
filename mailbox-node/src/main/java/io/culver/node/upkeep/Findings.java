package io.culver.node.upkeep;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.api.Call;
import io.culver.node.task.Excerpts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Sums up a verification, one account after the other, and reports each step. */
final class Findings {

    private final Consumer<Verified> progress;
    private Verified sums;

    /**
     * @param earlier what an interrupted attempt has reported
     */
    Findings(Verified earlier, Consumer<Verified> progress) {
        this.sums = earlier;
        this.progress = progress;
    }

    static Verified earlier(Call<UpkeepTopic> on) {
        return on.task().lastProgress(Verified.class).orElse(Verified.NOTHING);
    }

    Verified verify(
            ChosenAccounts chosen,
            Call<UpkeepTopic> on,
            BiConsumer<AccountId, OfAccount> verification) {
        chosen.forEach(
                on,
                sums.finished(),
                name -> {
                    var found = new OfAccount(name);
                    verification.accept(on.accounts().find(name), found);
                    found.finish();
                });
        return sums;
    }

    /** Receives the findings of one account. */
    final class OfAccount {
        private final LoginName account;
        private final List<Verified.Difference> examples = new ArrayList<>(sums.examples());
        private long messages;
        private long entries;
        private long expunged;
        private long differences;

        private OfAccount(LoginName account) {
            this.account = account;
        }

        void progress(long messages, long entries, long expunged) {
            this.messages = messages;
            this.entries = entries;
            this.expunged = expunged;
            report(Optional.empty());
        }

        void difference(String text) {
            differences++;
            if (examples.size() < Excerpts.MOST) {
                examples.add(new Verified.Difference(account, Excerpts.of(text)));
            }
            report(Optional.of(text));
        }

        private void report(Optional<String> found) {
            progress.accept(
                    new Verified(
                            sums.accounts(),
                            sums.messages(),
                            sums.differences(),
                            sums.examples(),
                            sums.finished(),
                            step(found, false)));
        }

        private void finish() {
            sums =
                    new Verified(
                            sums.accounts() + 1,
                            sums.messages() + messages,
                            sums.differences() + differences,
                            List.copyOf(examples),
                            Optional.of(account),
                            step(Optional.empty(), true));
            progress.accept(sums);
        }

        private Optional<Verified.Step> step(Optional<String> found, boolean ended) {
            return Optional.of(
                    new Verified.Step(
                            account, messages, entries, expunged, differences, found, ended));
        }
    }
}
