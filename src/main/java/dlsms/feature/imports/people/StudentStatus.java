package dlsms.feature.imports.people;

import dlsms.feature.imports.table.ActiveStatusWords;
import java.util.List;
import java.util.Optional;

/** Whether a person is still enrolled, with the words that student information systems use for it. */
enum StudentStatus {
    HERE("""
            active, enrolled, registered, current, eligible, on leave, leave of absence, continuing, yes, y,
            true, wahr, vrai, verdadero, verdadeiro, vero, waar,
            aktiv, immatrikuliert, eingeschrieben, rückgemeldet, beurlaubt, gültig, ja, j,
            在读, 在籍, 在校, 在学, 正常, 有效, 注册, 已注册, 休学, 有学籍,
            inscrit, inscrite, oui, matriculado, matriculada, alta, sí, iscritto, iscritta, ingeschreven, 在学中, 재학"""),
    LEFT("""
            inactive, withdrawn, withdrew, graduated, completed, dismissed, discontinued, expired, left, terminated,
            cancelled, canceled, deceased, closed, deleted, suspended, blocked, not enrolled, not registered, no, n,
            false, falsch, faux, falso, onwaar,
            inaktiv, exmatrikuliert, ausgeschieden, abgemeldet, abgelaufen, beendet, gelöscht, verstorben, gesperrt,
            ungültig, nein, 退学, 已退学, 毕业, 已毕业, 结业, 肄业, 离校, 注销, 已注销, 失效, 无效, 开除, 冻结, 停用, 无学籍,
            disabled, locked, expelled, unenrolled, deregistered, departed, archived,
            désinscrit, désinscrite, non inscrit, non inscrite, radié, radiée, diplômé, diplômée, démissionnaire,
            suspendu, suspendue, bloqué, bloquée, expiré, expirée, sorti, sortie, parti, partie, décédé, décédée, non,
            baja, de baja, dado de baja, dada de baja, egresado, egresada, retirado, retirada, suspendido, suspendida,
            bloqueado, bloqueada, caducado, caducada, cancelado, cancelada, suspenso, suspensa, desligado, desligada,
            ritirato, ritirata, cessato, cessata, sospeso, sospesa, bloccato, bloccata, scaduto, scaduta, decaduto,
            uitgeschreven, afgestudeerd, geblokkeerd, verlopen, nee, skreślony, skreślona, zablokowany, отчислен,
            отчислена, заблокирован, 退學, 畢業, 卒業, 除籍, 졸업, 자퇴, 제적, 비활성""");

    private final List<String> words;

    StudentStatus(String words) {
        this.words = List.of(words.split(",\\s*")).stream()
                .map(ActiveStatusWords::normalize)
                .toList();
    }

    /** Returns the status that the text names, or empty for any other text, such as "Bachelor". */
    static Optional<StudentStatus> parse(String text) {
        String key = ActiveStatusWords.normalize(text);
        return List.of(values()).stream()
                .filter(each -> each.words.contains(key))
                .findFirst()
                .or(() -> ActiveStatusWords.parse(text).map(isActive -> isActive ? HERE : LEFT));
    }
}
