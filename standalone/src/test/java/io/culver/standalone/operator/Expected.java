package io.culver.standalone.operator;

import io.culver.model.AccountId;
import java.util.Collection;
import java.util.function.UnaryOperator;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/**
 * What the commands and clients so far have made of one account at one site. Immutable; a message
 * is known by its one word.
 */
record Expected(AccountId id, String name, boolean isDeleted, Mail mail, Access access) {
    /**
     * @param certain must be there
     * @param possible may be there: the outcome is unknown, or a task may bring it
     * @param expunged need not come again by an import
     */
    record Mail(PSet<String> certain, PSet<String> possible, PSet<String> expunged) {
        static final Mail NONE =
                new Mail(HashTreePSet.empty(), HashTreePSet.empty(), HashTreePSet.empty());

        Mail with(Collection<String> words) {
            return new Mail(certain.plusAll(words), possible.plusAll(words), expunged);
        }

        Mail perhaps(Collection<String> words) {
            return new Mail(certain, possible.plusAll(words), expunged);
        }

        Mail without(String word) {
            return new Mail(certain.minus(word), possible.minus(word), expunged.plus(word));
        }
    }

    /** Who may read INBOX, and whether the account may act for all others. */
    record Access(PSet<AccountId> readers, boolean isPublic, boolean actsForOthers) {
        static final Access NONE = new Access(HashTreePSet.empty(), false, false);
    }

    Expected named(String next) {
        return new Expected(id, next, isDeleted, mail, access);
    }

    Expected deleted(boolean is) {
        return new Expected(id, name, is, mail, access);
    }

    Expected with(UnaryOperator<Mail> change) {
        return new Expected(id, name, isDeleted, change.apply(mail), access);
    }

    Expected with(Access next) {
        return new Expected(id, name, isDeleted, mail, next);
    }

    /** Rights that would reach the strangers of a new place stay behind. */
    Expected arrived() {
        return with(new Access(access.readers(), false, false));
    }

    boolean mayRead(Expected owner) {
        return id.equals(owner.id)
                || owner.access.isPublic()
                || owner.access.readers().contains(id);
    }

    Expected unshared() {
        return with(new Access(HashTreePSet.empty(), false, access.actsForOthers()));
    }
}
