package dlsms.feature.imports.loans;

import dlsms.core.model.LoanPlace;
import dlsms.core.model.command.ImportLoans;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.DayRangeCells;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.feature.imports.table.TableSource;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.RemarkLines;
import dlsms.integration.sheet.SheetReader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The columns of a table of loan places and loans, and the values that they accept. */
final class LoanColumns {

    static final Column LABEL = Column.of(
                    "label",
                    "Locker",
                    "Locker number",
                    "Locker no",
                    "Carrel",
                    "Schließfach",
                    "Schliessfach",
                    "Schließfachnummer",
                    "Fach",
                    "Fachnummer",
                    "储物柜",
                    "柜号")
            .withFallbackTitles("Number", "Place", "Seat", "Nummer", "Platz", "编号")
            .asDisplayedText();
    static final Column KIND = Column.of("kind", "Type", "Art", "Typ", "类型");
    static final Column OUT_OF_ORDER = Column.of("out_of_order", "Broken", "Defekt", "Außer Betrieb", "故障");
    static final Column EXTENSION = Column.of("extension_days", "Verlängerungstage", "可续借天数");
    static final Column KEY = Column.of("key", "Key number", "Key no", "Schlüssel", "Schlüsselnummer", "钥匙编号")
            .asDisplayedText();
    static final Column KEY_STATUS =
            Column.of("key_status", "Key issued", "Schlüsselstatus", "Schlüssel ausgegeben", "钥匙状态");

    static final List<Column> EXPORT_COLUMNS = List.of(
            SeatColumns.BRANCH,
            SeatColumns.AREA,
            LABEL,
            KIND,
            OUT_OF_ORDER,
            PeopleColumns.STUDENT_ID,
            DayRangeCells.FIRST_DAY,
            DayRangeCells.LAST_DAY,
            EXTENSION,
            KEY,
            KEY_STATUS);

    static final TableSource SOURCE = new TableSource(
            "LOANS",
            new SheetReader(
                    Stream.concat(
                                    EXPORT_COLUMNS.stream(),
                                    Stream.of(PeopleColumns.EMAIL, PeopleColumns.CARD, PeopleColumns.NAME))
                            .toList(),
                    LABEL),
            line -> RemarkLines.isRemark(line, LABEL));

    /** Whether the holder has a key or a lock code. */
    enum KeyStatus {
        NONE,
        ISSUED,
        CODE
    }

    private LoanColumns() {}

    static Optional<LoanPlace.Kind> parseKind(String cell) {
        return switch (Column.key(cell)) {
            case "locker", "schließfach", "schliessfach", "储物柜" -> Optional.of(LoanPlace.Kind.LOCKER);
            case "carrel", "研修间" -> Optional.of(LoanPlace.Kind.CARREL);
            case "seat", "platz", "座位" -> Optional.of(LoanPlace.Kind.SEAT);
            default -> Optional.empty();
        };
    }

    static Optional<KeyStatus> toKeyStatus(String cell) {
        return switch (Column.key(cell)) {
            case "issued", "ausgegeben", "已发放" -> Optional.of(KeyStatus.ISSUED);
            case "code", "密码" -> Optional.of(KeyStatus.CODE);
            default -> CellReader.parseBoolean(cell).map(yes -> yes ? KeyStatus.ISSUED : KeyStatus.NONE);
        };
    }

    static KeyStatus toKeyStatus(Optional<ImportLoans.Key> key) {
        return key.map(given -> given.isCode() ? KeyStatus.CODE : KeyStatus.ISSUED)
                .orElse(KeyStatus.NONE);
    }

    static String cellText(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
