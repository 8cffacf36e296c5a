package io.culver.model;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Guesses the special use of a folder by the names that mail programs use. RFC 6154 */
public final class SpecialUseNames {
    private static final Map<String, SpecialUse> USES = new HashMap<>();
    private static final Set<String> PARENTS = Set.of("", "INBOX/", "[Gmail]/", "[Google Mail]/");

    static {
        add(
                SpecialUse.SENT,
                "sent|sent items|sent messages|sent mail|gesendet|gesendete objekte"
                        + "|gesendete elemente|envoyés|éléments envoyés|messages envoyés|enviados"
                        + "|elementos enviados|inviata|posta inviata|verzonden|verzonden items"
                        + "|itens enviados|wysłane|elementy wysłane|odeslaná pošta"
                        + "|skickat|sendt|lähetetyt|отправленные|надіслані|gönderilmiş öğeler"
                        + "|已发送|已发送邮件|寄件備份|送信済みアイテム|보낸 편지함");
        add(
                SpecialUse.DRAFTS,
                "drafts|draft|entwürfe|brouillons|borradores|rascunhos|bozze|concepten"
                        + "|wersje robocze|koncepty|utkast|kladder|luonnokset|piszkozatok"
                        + "|черновики|чернетки|taslaklar|πρόχειρα|草稿|草稿箱|下書き|임시 보관함");
        add(
                SpecialUse.TRASH,
                "trash|deleted items|deleted messages|papierkorb|gelöschte objekte"
                        + "|gelöschte elemente|corbeille|éléments supprimés|papelera"
                        + "|elementos eliminados|lixeira|cestino|posta eliminata|prullenbak"
                        + "|bin|gelöschte nachrichten|messages supprimés|itens excluídos"
                        + "|itens eliminados|verwijderde items|prullenmand|kosz"
                        + "|elementy usunięte|koš|kôš|odstraněná pošta|odstránené položky"
                        + "|papperskorgen|borttagna objekt|papirkurv|slettet post"
                        + "|slettede elementer|roskakori|poistetut|törölt elemek"
                        + "|elemente șterse|корзина|удаленные|удалённые|кошик|видалені"
                        + "|çöp kutusu|silinmiş öğeler|διαγραμμένα|κάδος απορριμμάτων"
                        + "|פריטים שנמחקו|العناصر المحذوفة|已删除|已删除邮件|已删除消息|废件箱"
                        + "|垃圾桶|刪除的郵件|削除済みアイテム|ゴミ箱|ごみ箱|지운 편지함|휴지통");
        add(
                SpecialUse.JUNK,
                "junk|spam|junk e-mail|junk email|junk mail|bulk mail|courrier indésirable"
                        + "|correo no deseado|posta indesiderata|ongewenste e-mail"
                        + "|junk-e-mail|spamverdacht|indésirables|pourriel|lixo eletrônico"
                        + "|e-mail de lixo|wiadomości-śmieci|nevyžádaná pošta|nevyžiadaná pošta"
                        + "|skräppost|uønsket mail|søppelpost|roskaposti|levélszemét"
                        + "|спам|нежелательная почта|небажана пошта|gereksiz e-posta"
                        + "|ανεπιθύμητα|ανεπιθύμητη αλληλογραφία|דואר זבל|垃圾邮件"
                        + "|垃圾郵件|迷惑メール|정크 메일|스팸");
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

    /** The same, also below the parents under which some programs keep all folders. */
    public static Optional<SpecialUse> use(MailboxName name) {
        String path = name.value();
        int start = path.lastIndexOf('/') + 1;
        return PARENTS.contains(path.substring(0, start))
                ? use(path.substring(start))
                : Optional.empty();
    }
}
