package io.culver.proto.dialogue;

import io.culver.model.Network;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.KnownDialogueRules;
import java.time.Instant;
import java.util.List;

/** Rules as they travel between processes. */
public final class DialogueCodec {

    private DialogueCodec() {}

    public static KnownDialogueRules encode(List<DialogueRule> rules) {
        var message = KnownDialogueRules.newBuilder();
        for (DialogueRule rule : rules) {
            KnownDialogueRules.Rule.Builder encoded =
                    message.addRulesBuilder()
                            .setName(rule.target().name())
                            .setShowsTexts(rule.showsTexts())
                            .setMade(rule.made().toEpochMilli())
                            .setEnd(rule.end().toEpochMilli());
            if (rule.target() instanceof DialogueTarget.OfAccount it) {
                encoded.setAccountId(IdCodec.encode(it.account()));
            }
        }
        return message.build();
    }

    static List<DialogueRule> decode(KnownDialogueRules message) {
        return message.getRulesList().stream().map(DialogueCodec::decode).toList();
    }

    private static DialogueRule decode(KnownDialogueRules.Rule rule) {
        DialogueTarget target =
                rule.getAccountId().isEmpty()
                        ? new DialogueTarget.OfNetwork(Network.parse(rule.getName()))
                        : new DialogueTarget.OfAccount(
                                IdCodec.accountId(rule.getAccountId()),
                                NameCodec.loginName(rule.getName()));
        return new DialogueRule(
                target,
                rule.getShowsTexts(),
                Instant.ofEpochMilli(rule.getMade()),
                Instant.ofEpochMilli(rule.getEnd()));
    }
}
