package io.culver.node.feature.jmap.push;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Pack.DROPPED;
import static io.culver.storage.catalogue.Fate.Pack.STAYS;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for Web Push. */
public final class PushSections {
    public static final Section SUBSCRIPTIONS =
            new Section(
                    "push-XYZ",
                    Section.ACCOUNT_ID,
                    "push subscriptions, which work only with this installation's key",
                    new Bound("N / 4,096", "as many at most"),
                    Fate.ofAccount(LOCAL, DROPPED, IGNORED, SKIPPED, Erasure.WITH_MAIL)
                            .onRename("rewritten"),
                    Secrecy.encrypted("push subscriptions"));

    static final Section GUESTS =
            new Section(
                    "push-guests-XYZ",
                    Section.ACCOUNT_ID,
                    "its guests who have push subscriptions, and until when",
                    new Bound("N / 4,096", "as many at most"),
                    Fate.ofAccount(LOCAL, STAYS, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.NUMBERS);

    static final Section KEY =
            new Section(
                    "push-key",
                    "`vapid`",
                    "the key pair for Web Push",
                    new Bound("1", "none"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.KEYS);

    public static final List<Section> ALL = List.of(SUBSCRIPTIONS, GUESTS, KEY);

    private PushSections() {}
}
