package io.culver.node.admin.encryption;

import io.culver.accounts.store.Deletion;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.model.Secret;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.storage.codec.MasterKeys;
import java.util.Base64;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Takes one key that the command has read out of a backup. It is no task, and uses no stored file,
 * as those need the installation's key.
 */
@Description(
        name = "encryption recover-key",
        right = Right.SYSTEM,
        needs = Release.V0_8,
        atStandby = true,
        takesLong = true,
        isForConsole = true,
        text = "Stores a lost data key again.")
public record RecoverKey(
        @Argument(text = "The id of the key's account.") String id,
        @Argument(option = "--name", text = "Its name, for the audit log.") Optional<String> name,
        @Argument(option = "--row", text = "The backup's row, in base64.") String row,
        @Argument(
                        option = "--key",
                        text = "The data key in base64, if the safe copy has opened it.")
                Optional<Secret> key,
        @Argument(
                        option = "--named",
                        text = "Whether the operator has asked for this very account.")
                boolean named)
        implements Operation<EncryptionTopic, RecoverKey.Recovered> {

    /**
     * The result.
     *
     * @param wasLost false if the stored key works
     */
    public record Recovered(boolean wasLost) {}

    /** Sends no master key of the safe copy, but only the data key that one of them opens. */
    public static RecoverKey of(
            AccountNote account, DataKey stored, MasterKeys safeCopy, boolean named) {
        Base64.Encoder base64 = Base64.getEncoder();
        return new RecoverKey(
                account.id(),
                account.login().map(LoginName::value),
                base64.encodeToString(KeyCodec.encode(stored).toArray()),
                KeyRows.open(stored, safeCopy).map(it -> Secret.of(base64.encode(it.toArray()))),
                named);
    }

    @Override
    public Audit audit() {
        return new Audit("recover-data-key", name.orElse(""), "", "", "data key " + id);
    }

    @Override
    public Recovered run(Call<EncryptionTopic> on) {
        EncryptionTopic topic = EncryptionTopic.ofOperator(on);
        KeyChain chain = topic.requireChain();
        var account = new AccountId(UUID.fromString(id));
        DataKey offered = KeyCodec.decodeKey(account, Octets.wrap(Base64.getDecoder().decode(row)));
        Optional<Deletion> deletion = ListLostKeys.deletionOf(on, account);
        if (deletion.filter(ListLostKeys::isForGood).isPresent()) {
            throw erased();
        }
        // A restore can have brought back an account that was shredded since.
        if (deletion.isPresent()
                && !named
                && chain.needed().stream().noneMatch(offered.forms()::containsKey)) {
            throw KeyChecks.refusal(
                    "it is deleted, and only a former master key opens its key: if it must return, name it in place of --all");
        }
        boolean wasLost =
                switch (topic.layer().recovery().recover(offered, content(topic, offered))) {
                    case TAKEN -> true;
                    case NEEDLESS -> false;
                    case ERASED -> throw erased();
                    case WRONG ->
                            throw KeyChecks.refusal(
                                    "the backup has another key, which does not decrypt the stored data: try another backup");
                    case UNPROVEN ->
                            throw KeyChecks.refusal(
                                    "the backup's key decrypts none of the stored data, which may be damaged: try another backup");
                };
        topic.check();
        return new Recovered(wasLost);
    }

    private static MailException erased() {
        return KeyChecks.refusal("it is erased, and its key does not return");
    }

    private Octets content(EncryptionTopic topic, DataKey offered) {
        return topic.rows()
                .open(offered)
                .or(() -> key.map(it -> Octets.wrap(Base64.getDecoder().decode(it.reveal()))))
                .orElseThrow(() ->
                        KeyChecks.refusal(
                                "the backup's key needs master key %s: give --safe-copy a file that has it, or take a later backup",
                                String.join(" or ", new TreeSet<>(offered.forms().keySet()))));
    }

    @Override
    public void print(Recovered result, Output out) {}
}
