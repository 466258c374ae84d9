package dlsms.integration.sheet.text;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a file in a legacy encoding is either read correctly or refused. */
class LegacyEncodingsTest {

    private static final Column NAME = Column.of("name");
    private static final SheetReader READER = new SheetReader(List.of(NAME), NAME);

    private static byte[] file(String encoding, String names) {
        return ("name,size\r\n" + names.replace("/", ",1\r\n") + ",1\r\n").getBytes(Charset.forName(encoding));
    }

    private static String names(SheetFile file) {
        return switch (file) {
            case SheetFile.Table table ->
                table.lines().stream().map(line -> line.cell(NAME)).collect(Collectors.joining("/"));
            case SheetFile.Unreadable unreadable -> unreadable.message();
        };
    }

    @ParameterizedTest
    @CsvSource({
        "EUC-KR, 김민준/이서연",
        "EUC-KR, 김민준/이서연/박지훈/최수아/정하윤",
        "EUC-KR, 중앙도서관 제1열람실/법학도서관 노트북실/스터디룸 3",
        "x-windows-949, 김똠방/이서연/박지훈",
        "windows-1253, Γιώργος Παπαδόπουλος",
        "windows-1253, Ελένη Νικολάου/Άννα Γεωργίου/Κώστας Οικονόμου/Anna Smith",
        "windows-1253, Κεντρική Βιβλιοθήκη/Αναγνωστήριο Α",
        "EUC-JP, 山田 太郎/佐藤 花子/すずき",
        "Shift_JIS, 山田 太郎",
        "windows-1251, Игорь Соколов/Ольга Юрьевна/Любовь Ким",
        "windows-1251, Читальный зал/Главная библиотека",
        "windows-1251, Петър Вълчев/Димитър Кръстев/Цветан Първанов",
        "windows-1251, Смирнов А.В./Кравчук Д.С./Щербак М.П.",
        "windows-1251, Игорь Мельник",
        "GB18030, 冯磊凯",
        "GB18030, 陈静/李娜/刘波",
        "GB18030, 图书馆/一楼阅览室/二楼自习室",
        "Big5, 王小文/林文中/李大山",
        "windows-1252, Þórður Ævarsson/Määttä Yrjö/Françoise",
        "windows-1252, äöüß/ÄÖÜ/•••••/€€€",
        "windows-1252, Salle à côté/«été»/Nº 5 – 20 m²"
    })
    void fileIsReadLikeOneInUnicode(String encoding, String names) {
        assertThat(names(READER.read(file(encoding, names), Optional.empty()))).isEqualTo(names);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1251, Главный зал",
        "windows-1251, Компьютерный класс",
        "windows-1251, Центр",
        "windows-1251, читальный зал",
        "windows-1251, Холл",
        "windows-1251, Большой зал",
        "windows-1252, Raum „Ö“",
        "windows-1252, Raum 1\u00a0–\u00a02"
    })
    void areaThatIsRepeatedInEveryRowIsReadLikeOneInUnicode(String encoding, String area) {
        String areas = (area + "/").repeat(19) + area;
        assertThat(names(READER.read(file(encoding, areas), Optional.empty())))
                .isEqualTo(names(READER.read(file("UTF-8", areas), Optional.empty())));
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1253, ΓΙΩΡΓΟΣ ΠΑΠΑΔΟΠΟΥΛΟΣ/ΕΛΕΝΗ ΝΙΚΟΛΑΟΥ",
        "windows-1253, Γιωργος Παπαδοπουλος/Ελενη Νικολαου",
        "windows-1255, דוד כהן/שרה לוי/יוסף מזרחי/אברהם פרידמן",
        "windows-1256, محمد علي/فاطمة حسن/أحمد إبراهيم/سليم منصور",
        "x-windows-874, สมชาย ใจดี/สุดา รักไทย/วิชัย ทองคำ",
        "KOI8-R, Иванов Пётр/Смирнова Анна/Олег Попов",
        "IBM866, Иванов Пётр/Смирнова Анна/Олег Попов",
        "x-MacCyrillic, Иванов Пётр/Смирнова Анна/Олег Попов",
        "EUC-KR, 가을 꽃/넓은 들/맑은 물/별빛 숲/어울림 쪽/책 읽는 곳/큰 탁자/푸른 하늘/꿈 뜰/생각 나눔/작은 쉼"
    })
    void fileThatIsNotRecognizedIsRefusedUntilItsEncodingIsNamed(String encoding, String names) {
        byte[] file = file(encoding, names);
        assertThat(names(READER.read(file, Optional.empty()))).contains("encoding is not recognized", "UTF-8");
        assertThat(names(READER.read(file, Optional.of(Charset.forName(encoding)))))
                .isEqualTo(names);
    }
}
