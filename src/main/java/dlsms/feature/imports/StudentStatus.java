package dlsms.feature.imports;

import dlsms.core.seat.value.TypedText;
import java.util.List;
import java.util.Optional;

/** Whether a person is still enrolled, with the words that student information systems use for it. */
enum StudentStatus {
    HERE("""
            active, enrolled, registered, current, eligible, on leave, leave of absence, continuing, yes, y,
            aktiv, immatrikuliert, eingeschrieben, rückgemeldet, beurlaubt, gültig, ja, j,
            在读, 在籍, 在校, 在学, 正常, 有效, 注册, 已注册, 休学, 有学籍"""),
    LEFT("""
            inactive, withdrawn, withdrew, graduated, completed, dismissed, discontinued, expired, left, terminated,
            cancelled, canceled, deceased, closed, deleted, suspended, blocked, not enrolled, not registered, no, n,
            inaktiv, exmatrikuliert, ausgeschieden, abgemeldet, abgelaufen, beendet, gelöscht, verstorben, gesperrt,
            ungültig, nein, 退学, 已退学, 毕业, 已毕业, 结业, 肄业, 离校, 注销, 已注销, 失效, 无效, 开除, 冻结, 停用, 无学籍""");

    private final List<String> words;

    StudentStatus(String words) {
        this.words = List.of(words.split(",\\s*")).stream().map(TypedText::key).toList();
    }

    /** Returns the status that the text names, or empty for any other text, such as "Bachelor". */
    static Optional<StudentStatus> of(String text) {
        String key = TypedText.key(text.replaceAll("[.!]$", ""));
        return List.of(values()).stream()
                .filter(each -> each.words.contains(key))
                .findFirst();
    }
}
