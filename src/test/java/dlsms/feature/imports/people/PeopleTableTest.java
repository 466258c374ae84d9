package dlsms.feature.imports.people;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.table.CellReader;
import dlsms.integration.sheet.SheetFile;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests lists of people as university and library systems export them, and as spreadsheet programs alter them. */
class PeopleTableTest {

    private static final PeopleTable TABLE = new PeopleTable();

    /**
     * The result of reading a table.
     *
     * @param people each person's ID, name, group, card and blocked flag
     */
    private record Read(String format, List<List<String>> people, List<String> problems) {}

    private static Read read(String text, String... knownIds) {
        SheetFile file = Imports.read(TABLE, text.getBytes(StandardCharsets.UTF_8), Optional.empty());
        if (!(file instanceof SheetFile.Table table)) {
            return new Read("", List.of(), List.of(((SheetFile.Unreadable) file).message()));
        }
        var rows = new CellReader(Calendars.NONE);
        List<List<String>> people = new ArrayList<>();
        List<SheetFile.Line> lines = table.lines().stream().map(TABLE::repair).toList();
        for (SheetFile.Line line : lines) {
            LibraryCommand.UserRow row = TABLE.parseRow(line, rows);
            people.add(List.of(
                    row.studentId(),
                    row.change().name().orElse("-"),
                    row.change().texts().getOrDefault(ProfileField.GROUP, "-"),
                    row.change().texts().getOrDefault(ProfileField.CARD, "-"),
                    row.change().blocked().map(each -> each ? "yes" : "no").orElse("-")));
        }
        TABLE.checkAgainstExisting(
                lines, Stream.of(knownIds).map(PeopleTableTest::user).toList(), rows);
        return new Read(
                table.format(),
                people,
                rows.problems().stream()
                        .map(each -> each.row() + " " + each.column() + ": " + each.text())
                        .toList());
    }

    private static User user(String id) {
        return new User(new UserId(1), id, id, "", Role.STUDENT, Instant.EPOCH, AccountDetails.NEW);
    }

    private static String only(Read read) {
        assertThat(read.problems()).isEmpty();
        assertThat(read.people()).hasSize(1);
        return String.join("|", read.people().getFirst());
    }

    @Test
    void marksOfDatabasesAndSpreadsheetsAreNoContent() {
        assertThat(only(read("student_id,name\n'00124,NULL"))).isEqualTo("00124|-|-|-|-");
        assertThat(only(read("student_id,name\nS1,Null"))).startsWith("S1|Null|");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NULL", "\\N", "N/A", "nan", "--"})
    void placeholderIsNeitherGroupNorCard(String cell) {
        assertThat(only(read("student_id,name,group,card\nS1,Ada," + cell + "," + cell)))
                .isEqualTo("S1|Ada|-|-|-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"02-janv", "03-abr"})
    void idThatBecameADateInAnotherLanguageIsRefused(String id) {
        assertThat(read("student_id,name\n" + id + ",Ada").problems())
                .singleElement()
                .asString()
                .contains("into a date");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "Student ID,Student Name,Level;A00123456,\"Smith, John\",GR # A00123456|Smith, John|-|-|-",
                "SPRIDEN_ID,SPRIDEN_LAST_NAME,SPRIDEN_FIRST_NAME,SPRIDEN_MI;A1,Smith,John,Q # A1|John Smith|-|-|-",
                "EMPLID,Last Name,First Name,Acad Career;0012345,Smith,John,UGRD # 0012345|John Smith|-|-|-",
                "ID,Matrikelnummer,Nachname,Vorname,Immatrikulationsstatus;7,0123456,Groß,Jörg,immatrikuliert"
                        + " # 0123456|Jörg Groß|-|-|-",
                "REGISTRATION_NUMBER,FAMILY_NAME_OF_STUDENT,FIRST_NAME_OF_STUDENT;01234567,Groß,Jörg"
                        + " # 01234567|Jörg Groß|-|-|-",
                "序号,学号,学生姓名,学院,学籍状态;1,2026001,王小明,文学院,在读 # 2026001|王小明|-|-|-",
                "学号,姓,名;2026001,欧阳,小明 # 2026001|欧阳小明|-|-|-",
                "borrowernumber,cardnumber,surname,firstname,categorycode,userid;5,23529001,Acosta,Edna,PT,edna"
                        + " # edna|Edna Acosta|pt|23529001|-",
                "Primary Identifier,Last Name,First Name,User Group,Barcode,Status;E1,Smith,John,Staff,99,Active"
                        + " # E1|John Smith|staff|99|-",
                "Student ID,Name,Status;A1,Ann,Bachelor # A1|Ann|Bachelor|-|-",
                "Student ID,Name,Status;A1,Ann,withdrawn # A1|Ann|-|-|yes",
                "Student ID,Name,Blocked;A1,Ann,Y # A1|Ann|-|-|yes",
                "Student ID,Name,Blocked;A1,Ann,N # A1|Ann|-|-|no"
            })
    void columnHeadersFromCommonSystemsAreRecognized(String table, String expected) {
        assertThat(only(read(table.replace(';', '\n')))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Total: 1,,",
                "Total,,",
                "Total,,63000000370371",
                ",Total,1",
                "1,Total,",
                ",Total: 2,",
                ",Total: 2,-",
                ",,Total: 2",
                ",2 students,",
                ",Students: 2,",
                ",Summe: 2 Personen,",
                ",合计：2人,",
                ",Page 1 of 3,",
                ",Exported on 22.12.2026 by Mr Jones,",
                ",,Stand: 22.12.2026",
                "Summe: 1,,",
                "Anzahl Studierende: 1,,",
                "合计：1人,,",
                "共1人,,",
                "(1 row affected),,",
                "Exported on 22.12.2026 by Mr Jones,,",
                "Stand: 22.12.2026,,",
                "Page 1 of 3,,",
                "第1页,,",
                "--- End ---,,",
                "```,,",
                "-,-,-",
                "Student ID,Name,Card"
            })
    void totalsFootersAndRepeatedHeadersAreSkipped(String note) {
        Read read = read("Student ID,Name,Card\nX1,Ann,\n" + note + "\nX2,Ben,7\n");
        assertThat(read.problems()).isEmpty();
        assertThat(read.people()).extracting(List::getFirst).containsExactly("X1", "X2");
    }

    @Test
    void reportMentionsSkippedRows() {
        assertThat(read("id,name\nX1,Ann\nTotal: 1,\n").format()).endsWith(", without row 3 'Total: 1'");
        assertThat(read("No,id,name\n1,X1,Ann\nStand: 1.10.2026,,\n2,,\n").people())
                .hasSize(1);
        assertThat(read("id,name\n1234567,Total\n").people()).hasSize(1);
        assertThat(read("id,name\nX1,Ann\n,Ben\n").problems())
                .singleElement()
                .asString()
                .startsWith("3 student_id");
    }

    /** University systems put the name column first, so the total appears in that column. */
    @Test
    void totalInTheNameColumnIsSkippedAndMentioned() {
        Read read = read("Student Name;Student ID;Program\nAnn;X1;BA\nBen;X2;BA\nTotal: 2;;\n");
        assertThat(read.problems()).isEmpty();
        assertThat(read.people()).extracting(List::getFirst).containsExactly("X1", "X2");
        assertThat(read.format()).endsWith(", without row 4 'Total: 2'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ben", "Page", "Larry Page", "Page Miller", "Date Masamune", "Sum Wing Yan"})
    void personWithoutAnIdIsReportedRatherThanSkipped(String name) {
        assertThat(read("id,name\nX1,Ann\n," + name + "\n").problems())
                .singleElement()
                .asString()
                .startsWith("3 student_id");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "21E1841 | 21E1841",
                "1E5 | 1E5",
                "0012345 | 0012345",
                "1234567.0 | 1234567",
                "2.026001003E+09 | 2026001003",
                "'1,234,567' | 1234567"
            })
    void idsAreKeptOrRestoredFromNumberFormats(String typed, String id) {
        assertThat(only(read("id;name\n" + typed + ";Ann\n"))).startsWith(id + "|");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"1.23457E+15", "1,23457E+15", "1E+15", "2026-02-01", "2-Jan", "1.234.567", "#####", "#NAME?"})
    void idCorruptedByASpreadsheetIsRefusedUnlessItExists(String id) {
        for (String column : List.of("student_id;card", "card;student_id")) {
            assertThat(read(column + ";name\n" + id + ";" + "7;Ann\n").problems())
                    .singleElement()
                    .asString()
                    .startsWith("2 " + column.split(";")[0] + ": '" + id + "'");
        }
        assertThat(read("student_id;name\n" + id + ";Ann\n", id).problems()).isEmpty();
    }

    @Test
    void longCardNumbersThatLookRoundedAreRefused() {
        String cut = "id,name,card\nA1,Ann,6217001234567890000\nA2,Ben,6217001234567880000\n";
        assertThat(read(cut).problems()).hasSize(2).allMatch(text -> text.contains("rounded"));
        assertThat(read(cut.replace("880000", "880001")).problems()).isEmpty();
    }

    @Test
    void idThatLostItsLeadingZerosIsReported() {
        assertThat(read("id,name\n42,Ada\n", "0042").problems())
                .singleElement()
                .asString()
                .contains("0042 exists");
    }

    @Test
    void unrecognizedNameColumnIsReported() {
        assertThat(read("id,Kid name\nA1,Ann\n").problems())
                .singleElement()
                .asString()
                .contains("'Kid name'", "match it to the name");
        assertThat(read("id,Course name\nA1,Latin\n").problems()).isEmpty();
    }

    @Test
    void unknownValueInAStatusColumnIsReported() {
        assertThat(read("id,status\nA1,active\nA2,XY\n").problems())
                .singleElement()
                .asString()
                .contains("3 status", "'XY'", "'active'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "Email,Preferred language;ann@uni.example,zh_TW.UTF-8 # ann@uni.example|zh-TW",
                "Email,Preferred language;ann@uni.example,German # ann@uni.example|de",
                "E-Mail-Adresse,Sprache;Ann Lee <ann@uni.example>,Deutsch # ann@uni.example|de",
                "E-Mail-Adresse,Sprache;ann@uni.example,Cymraeg # ann@uni.example|cy",
                "电子邮箱,语言;ann@uni.example,中文 # ann@uni.example|zh",
                "Student email,Language;mailto:ann@uni.example,en_GB # ann@uni.example|en",
                "Email,Language;none,deu # -|de",
                "Email,Language;-,zh-Hant # -|zh-Hant"
            })
    void emailAndLanguageColumnsAreNormalized(String table, String expected) {
        String[] lines = table.split(";", 2);
        SheetFile.Table file = (SheetFile.Table) Imports.read(
                TABLE,
                ("Student ID,Name," + lines[0] + "\nA1,Ann," + lines[1]).getBytes(StandardCharsets.UTF_8),
                Optional.empty());
        var rows = new CellReader(Calendars.NONE);
        LibraryCommand.UserRow row = TABLE.parseRow(TABLE.repair(file.lines().getFirst()), rows);
        assertThat(rows.problems()).isEmpty();
        assertThat(row.change().texts().getOrDefault(ProfileField.EMAIL, "-") + "|"
                        + row.change().texts().getOrDefault(ProfileField.LANGUAGE, "-"))
                .isEqualTo(expected);
    }

    @Test
    void twoEmailAddressesInOneCellAreRefused() {
        assertThat(read("Student ID,Name,Email\nA1,Ann,a@uni.example; b@uni.example")
                        .problems())
                .containsExactly("2 email: the text must be one address, such as ann@uni.example");
    }
}
