package io.culver.transfer.mailfile;

import io.culver.model.SpecialUse;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Guesses the special use of a folder by the names that mail programs use. RFC 6154 */
public final class SpecialUseNames {
    private static final Map<String, SpecialUse> USES = new HashMap<>();

    static {
        add(
                SpecialUse.SENT,
                "sent|sent items|sent messages|sent mail|gesendet|gesendete objekte"
                        + "|gesendete elemente|envoyés|éléments envoyés|messages envoyés|enviados"
                        + "|elementos enviados|inviata|posta inviata|verzonden|verzonden items");
        add(
                SpecialUse.DRAFTS,
                "drafts|draft|entwürfe|brouillons|borradores|rascunhos|bozze|concepten");
        add(
                SpecialUse.TRASH,
                "trash|deleted items|deleted messages|papierkorb|gelöschte objekte"
                        + "|gelöschte elemente|corbeille|éléments supprimés|papelera"
                        + "|elementos eliminados|lixeira|cestino|posta eliminata|prullenbak");
        add(
                SpecialUse.JUNK,
                "junk|spam|junk e-mail|junk email|junk mail|bulk mail|courrier indésirable"
                        + "|correo no deseado|posta indesiderata|ongewenste e-mail");
        add(SpecialUse.ARCHIVE, "archive|archives|archiv|archivo|archivio|archief");
    }

    private SpecialUseNames() {}

    private static void add(SpecialUse use, String names) {
        for (String name : List.of(names.split("\\|"))) {
            USES.put(name, use);
        }
    }

    /** The special use of a top-level folder with this name, in any case. */
    public static Optional<SpecialUse> use(String name) {
        return Optional.ofNullable(USES.get(name.toLowerCase(Locale.ROOT)));
    }
}
