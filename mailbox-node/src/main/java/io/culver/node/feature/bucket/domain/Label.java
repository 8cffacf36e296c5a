package io.culver.node.feature.bucket.domain;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.node.feature.bucket.domain.Parcel.Stage;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parcels of one partition: 256 neighbouring email ids of an account. A message is in at most
 * one installed parcel, and in at most one other.
 *
 * @param parcels none of them without messages
 * @param deletingUntil until when a node may be deleting rows of these messages
 */
public record Label(List<Parcel> parcels, Instant deletingUntil) {
    public static final Label EMPTY = new Label(List.of(), Instant.EPOCH);

    /** Email ids of a partition, as in the table {@code message_meta}. */
    public static final int EMAILS = 256;

    public Label {
        parcels = parcels.stream().filter(it -> !it.messages().isEmpty()).toList();
        deletingUntil = parcels.isEmpty() ? Instant.EPOCH : deletingUntil;
    }

    public static long partition(EmailId email) {
        return email.value() / EMAILS;
    }

    public Optional<Parcel> parcel(UUID id) {
        return parcels.stream().filter(it -> it.id().equals(id)).findFirst();
    }

    public List<Parcel> installed() {
        return parcels.stream().filter(it -> it.stage().isInstalled()).toList();
    }

    /** The place of a message in an installed parcel. */
    public Optional<Location> locate(AccountId account, EmailId email) {
        for (Parcel parcel : parcels) {
            for (PackedMessage message :
                    parcel.stage().isInstalled() ? parcel.messages() : List.<PackedMessage>of()) {
                if (message.email().equals(email)) {
                    return Optional.of(new Location(account, parcel, message));
                }
            }
        }
        return Optional.empty();
    }

    /** The messages of the parcels that match. */
    public Set<EmailId> emails(Predicate<Parcel> which) {
        return parcels.stream()
                .filter(which)
                .flatMap(it -> it.emails().stream())
                .collect(Collectors.toSet());
    }

    /** The number of chunks in all parcels. */
    public int chunks() {
        return parcels.stream()
                .flatMap(it -> it.messages().stream())
                .mapToInt(PackedMessage::chunks)
                .sum();
    }

    /**
     * Adds a planned parcel, with those of its messages that no other node has taken.
     *
     * @param replaced the installed parcel that has them; absent if they are in none
     */
    public Label planning(Parcel plan, Optional<UUID> replaced) {
        Set<EmailId> taken = emails(it -> !replaced.equals(Optional.of(it.id())));
        Set<EmailId> source = emails(it -> replaced.equals(Optional.of(it.id())));
        Parcel rest =
                plan.without(
                        it -> taken.contains(it) || (replaced.isPresent() && !source.contains(it)));
        return new Label(Stream.concat(parcels.stream(), Stream.of(rest)).toList(), deletingUntil);
    }

    /** Replaces a planned parcel by what was written, without messages that have expired since. */
    public Label written(Parcel written) {
        return changing(
                written.id(),
                Stage.PLANNED,
                plan -> written.without(Predicate.not(Set.copyOf(plan.emails())::contains)));
    }

    /**
     * Installs a written parcel. It takes its messages from the one that it replaces, and that
     * one's stage.
     */
    public Label installing(UUID id, Instant now) {
        Set<EmailId> emails = emails(it -> it.id().equals(id) && it.stage() == Stage.WRITTEN);
        Stage stage =
                installed().stream()
                        .filter(it -> it.emails().stream().anyMatch(emails::contains))
                        .map(Parcel::stage)
                        .max(Comparator.naturalOrder())
                        .orElse(Stage.INSTALLED);
        return emails.isEmpty()
                ? this
                : map(it -> it.id().equals(id) ? it.at(stage, now) : it.without(emails::contains));
    }

    /** Changes a parcel if it exists and is at this stage. */
    public Label changing(UUID id, Stage stage, UnaryOperator<Parcel> change) {
        return map(it -> it.id().equals(id) && it.stage() == stage ? change.apply(it) : it);
    }

    /** Removes a parcel if it is at this stage. */
    public Label dropping(UUID id, Stage stage) {
        return changing(id, stage, it -> it.without(_ -> true));
    }

    /** Notes that a bucket has lost or damaged an installed parcel. */
    public Label doubting(UUID id) {
        return map(it -> it.id().equals(id) && it.stage().isInstalled() ? it.withCopies(0) : it);
    }

    /** Removes messages, and so their keys. */
    public Label without(Predicate<EmailId> isGone) {
        return map(it -> it.without(isGone));
    }

    public Label map(UnaryOperator<Parcel> change) {
        return new Label(parcels.stream().map(change).toList(), deletingUntil);
    }

    public Label withDeletingUntil(Instant time) {
        return new Label(parcels, time);
    }
}
