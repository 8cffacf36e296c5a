package io.culver.node.feature.standby.store;

import io.culver.accounts.store.AccountSections;
import io.culver.node.admin.domain.DomainSections;
import io.culver.node.admin.listing.ListingSections;
import io.culver.node.admin.sender.SenderSections;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.webhook.feed.EventSections;
import io.culver.node.frame.access.AccessSections;
import io.culver.storage.catalogue.Section;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shipped rows of the registry that a command sets. All others are journals, or follow from
 * these and from accounts.
 */
public enum SettingRow {
    ADMINISTRATOR,
    RECEIVER,
    DOMAIN,
    BRAND,
    SUSPENSION,
    GROUP_ADDRESS,
    PERSON,
    SENDERS,
    DEMANDS;

    /** Together, they are those that the catalogue lets a rescue compare as settings. */
    public List<Section> sections() {
        return switch (this) {
            case ADMINISTRATOR -> List.of(AccessSections.ADMINISTRATORS);
            case RECEIVER -> List.of(EventSections.EARLIER_RECEIVERS, EventSections.RECEIVERS);
            case DOMAIN -> List.of(AccountSections.LEDGER);
            case BRAND -> List.of(DomainSections.BRAND);
            case SUSPENSION -> List.of(AccountSections.SUSPENDED);
            case GROUP_ADDRESS -> List.of(AccountSections.GROUP_ADDRESSES);
            case PERSON -> List.of(ListingSections.PERSON);
            case SENDERS -> List.of(SenderSections.DELEGATES);
            case DEMANDS -> List.of(AccessSections.DEMANDS);
        };
    }

    private boolean has(String section) {
        return sections().stream().anyMatch(it -> it.has(section));
    }

    public static Optional<SettingRow> of(RecordKey key) {
        if (key.kind() != RecordKey.Kind.REGISTRY || key.name().equals("@generation")) {
            return Optional.empty();
        }
        return Stream.of(values()).filter(it -> it.has(key.section())).findAny();
    }
}
