package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dlsms.core.model.Actor;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Call;
import dlsms.service.TestNode;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportsTest {

    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");
    private static final int PEOPLE = Tier.repetitions(20_000);

    private TestNode one;

    @BeforeEach
    void start(@TempDir Path folder) {
        one = TestNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        one.close();
    }

    private ImportReport take(Imports.Kind kind, byte[] file, boolean previewOnly) {
        var call = new Call(STAFF, "", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
        return one.imports
                .start(call, kind, new Upload(ByteString.copyFrom(file), ""), Choices.NONE.toOptions(previewOnly))
                .get();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void seatNoteIsImportedAndExported() {
        var list = "branch,number,area,note\nMain Library,1,Silent Study Zone,\"Cold, but near the door\"\n";
        assertThat(take(Imports.Kind.SEATS, bytes(list), false)
                        .changes()
                        .getFirst()
                        .details())
                .isEqualTo("note:  → Cold, but near the door");
        var call = new Call(STAFF, "", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
        byte[] file = one.exports.seats(call, false);
        assertThat(new String(file, StandardCharsets.UTF_8)).contains("Cold, but near the door");
    }

    @Test
    void seatClosureIsImportedAndExported() {
        var closed =
                "branch,number,area,closed_from,closed_until,reason\nMain Library,1,Silent Study Zone,%s,%s,Painters\n";
        ImportReport wrong = take(Imports.Kind.SEATS, bytes(closed.formatted("", "2030-03-01")), true);
        assertThat(wrong.problems().getFirst().text()).contains("has an end, but no start");
        assertThat(take(Imports.Kind.SEATS, bytes(closed.formatted("soon", "later")), true)
                        .problems())
                .hasSize(2);

        ImportReport done = take(Imports.Kind.SEATS, bytes(closed.formatted("1.3.2030 8:00", "2030-03-02")), false);
        assertThat(done.changes().getFirst().details())
                .isEqualTo("closed_from:  → 2030-03-01 08:00, closed_until:  → 2030-03-03 00:00,"
                        + " closed_reason:  → Painters" + ", closed_zone:  → UTC");
        var call = new Call(STAFF, "", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
        byte[] file = one.exports.seats(call, false);
        assertThat(new String(file, StandardCharsets.UTF_8)).contains("2030-03-01 08:00");
        assertThat(take(Imports.Kind.SEATS, file, true).counts().changed()).isZero();
    }

    @Test
    @Tier.All
    void thousandsOfPeopleAreImportedAndASecondImportChangesNothing() {
        var text = new StringBuilder("Studierende im Wintersemester;;;\nMatrikelnummer;Nachname;Vorname;Status\n");
        IntStream.range(0, PEOPLE).forEach(i -> text.append("%07d;Müller%d;Jörg;Bachelor\n".formatted(i, i)));
        byte[] file = text.toString().getBytes(StandardCharsets.UTF_8);

        assertThat(take(Imports.Kind.PEOPLE, file, true).counts().added()).isEqualTo(PEOPLE);
        ImportReport done = take(Imports.Kind.PEOPLE, file, false);
        assertThat(done.done()).isTrue();
        assertThat(done.codes()).hasSize(PEOPLE);
        assertThat(done.codes().getLast().name()).isEqualTo("Jörg Müller" + (PEOPLE - 1));

        ImportReport again = take(Imports.Kind.PEOPLE, file, false);
        assertThat(again.counts()).isEqualTo(new ImportReport.Counts(0, 0, PEOPLE, 10, 0));
        assertThat(again.codes()).isEmpty();

        List<List<String>> rows = Stream.concat(
                        Stream.of(List.of("Student ID", "Name", "Group")),
                        IntStream.range(0, PEOPLE)
                                .mapToObj(i -> List.of(
                                        "%07d".formatted(i), "Jörg Müller" + i, i == 7 ? "Master" : "bachelor")))
                .toList();
        ImportReport excel = take(Imports.Kind.PEOPLE, SheetWriter.writeXlsx("People", rows), false);
        assertThat(excel.counts().changed()).isEqualTo(1);
        assertThat(excel.changes().getFirst())
                .isEqualTo(new ImportReport.Change(
                        9,
                        ImportReport.Kind.CHANGED,
                        "0000007",
                        "group: bachelor → master",
                        "",
                        List.of(new ImportReport.Field("group", "bachelor", "master"))));
    }

    @Test
    void repeatedImportRequestReturnsTheSameReport() {
        var call = new Call(STAFF, "one request", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
        var upload = new Upload(ByteString.copyFromUtf8("id,name\nN1,Ann\nN2,Ben\n"), "");
        var first = one.imports
                .start(call, Imports.Kind.PEOPLE, upload, Choices.IMPORT)
                .get();
        var second = one.imports
                .start(call, Imports.Kind.PEOPLE, upload, Choices.IMPORT)
                .get();
        assertThat(first.codes()).hasSize(2);
        assertThat(second).isEqualTo(first);
        assertThat(call.basis().isReplayed()).isTrue();
    }

    @Test
    void errorsAreReportedByRowAndNothingIsImported() {
        take(Imports.Kind.PEOPLE, bytes("id,name\n0042,Ada\n"), false);
        String long65 = "x".repeat(65);
        String file = String.join(
                "\n",
                "student_id,name,group,card,blocked",
                "N1,Ann,,C1,no", // row 2: valid
                ",Ben,,,", // row 3: no ID
                long65 + ",Cem,,,", // row 4: ID too long
                "N1,Dan,,,", // row 5: duplicate ID
                "1.23457E+11,Eva,,,", // row 6: ID rounded by a spreadsheet
                "42,Ada,,,", // row 7: leading zeros lost
                "N2,Fay,,C1,", // row 8: somebody else's card
                "N3,Gus,,,maybe", // row 9: neither yes nor no
                "N4," + "x".repeat(201) + ",,,", // row 10: name too long
                "N5,Hal," + "x".repeat(51) + ",,", // row 11: group too long
                "N6,Ida,," + long65 + ",", // row 12: card too long
                "N7,J\u0007,,,", // row 13: control character
                "n1,Kim,,,"); // row 14: duplicate ID in another case
        ImportReport report = take(Imports.Kind.PEOPLE, bytes(file), false);
        assertThat(report.problems())
                .extracting(ImportReport.Problem::row)
                .containsExactly(3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14);
        assertThat(report.problems())
                .extracting(ImportReport.Problem::text)
                .anyMatch(text -> text.contains("0042 exists"));
        assertThat(report.done()).isFalse();
        assertThat(take(Imports.Kind.PEOPLE, bytes("id\nN1\n"), true).counts().added())
                .isEqualTo(1);
    }

    @Test
    void emptyCellKeepsTheExistingValue() {
        take(Imports.Kind.PEOPLE, bytes("id,name,group,blocked\nN1,Ann,master,yes\n"), false);
        assertThat(take(Imports.Kind.PEOPLE, bytes("id,name,group,blocked\nN1,,,\n"), true)
                        .counts()
                        .unchanged())
                .isEqualTo(1);
    }

    @Test
    void seatClosureWithoutAnEndIsImportedAndExported() {
        var closed = "branch,number,area,closed_from,reason\nMain Library,1,Silent Study Zone,2030-03-01,Works\n";

        take(Imports.Kind.SEATS, bytes(closed), false);

        var call = new Call(STAFF, "", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
        byte[] file = one.exports.seats(call, false);
        assertThat(new String(file, StandardCharsets.UTF_8)).contains("2030-03-01 00:00,,Works");
        assertThat(take(Imports.Kind.SEATS, file, true).changes()).isEmpty();
    }

    @Test
    void seatPositionsAreImportedAndValidated() {
        String file = "branch;area;label;plan_x;plan_y\nAnnex;Hall;H1;2500;4000\nAnnex;Hall;H2;7500;\n";
        ImportReport half = take(Imports.Kind.SEATS, bytes(file), false);
        assertThat(half.problems()).singleElement().asString().contains("needs both", "3");
        assertThat(take(Imports.Kind.SEATS, bytes(file.replace("7500;", "7500;10001")), false)
                        .problems())
                .singleElement()
                .asString()
                .contains("must be a number from 1 to 10000");

        take(Imports.Kind.SEATS, bytes(file.replace("7500;", "7500;10000")), false);
        assertThat(take(Imports.Kind.SEATS, bytes(file.replace("7500;", ";")), false)
                        .counts()
                        .unchanged())
                .as("an empty cell leaves things as they are")
                .isEqualTo(2);
    }

    @Test
    void newSeatMayReuseTheLabelOfARetiredSeat() {
        String here = "branch;area;label;retired\nAnnex;Hall;R1;no\n";
        String gone = here.replace("no", "yes");
        assertThat(take(Imports.Kind.SEATS, bytes(here), false).counts().added())
                .isEqualTo(1);
        assertThat(take(Imports.Kind.SEATS, bytes(gone), false).counts().changed())
                .isEqualTo(1);
        assertThat(take(Imports.Kind.SEATS, bytes(gone), false).counts().unchanged())
                .isEqualTo(1);
        assertThat(take(Imports.Kind.SEATS, bytes(here), false).counts().added())
                .isEqualTo(1);
        assertThat(take(Imports.Kind.SEATS, bytes(here), false).counts().unchanged())
                .isEqualTo(1);
        exportedFilesReimportWithoutChanges(); // now with two seats that share a label
    }

    @Test
    void importMatchesExistingSeatsByLabel() {
        String file = "Bibliothek;Bereich;Platz;Steckdose\nNeubau;Lesesaal;A-1;ja\nneubau;Lesesaal ;A-2;nein\n";
        assertThat(take(Imports.Kind.SEATS, bytes(file), false).counts().added())
                .isEqualTo(2);
        ImportReport changed = take(Imports.Kind.SEATS, bytes(file.replace("nein", "ja")), false);
        assertThat(changed.counts().changed()).isEqualTo(1);
        assertThat(changed.changes().getFirst().details()).isEqualTo("power: no → yes");
        assertThat(changed.changes().getFirst().row()).isEqualTo(3);
    }

    /** Spreadsheet programs turn the label 1-2 into a date, and 001 into 1. */
    @Test
    void labelsCorruptedByASpreadsheetAreReported() {
        String file =
                "branch,area,label,people\nAnnex,Hall,001,6.0\nAnnex,Hall,3-12,1\nAnnex,Attic,1.101,1\nTotal,,,8\n";
        assertThat(take(Imports.Kind.SEATS, bytes(file), false).counts().added())
                .isEqualTo(3);
        ImportReport changed =
                take(Imports.Kind.SEATS, bytes(file.replace("001", "1").replace("3-12", "2026-03-12")), false);
        assertThat(changed.problems())
                .extracting(ImportReport.Problem::text)
                .satisfiesExactly(
                        zeros -> assertThat(zeros).contains("001 exists"),
                        date -> assertThat(date).contains("into a date"));
        assertThat(take(Imports.Kind.SEATS, bytes("branch,area,label\nAnnex,Attic,1\n"), true)
                        .problems())
                .isEmpty();
    }

    @Test
    void previewFlagsNewPlacesAndListsMissingSeatsOnlyForBranchesInTheFile() {
        take(Imports.Kind.SEATS, bytes("branch,area,label\nTower,Hall,T-1\nTower,Hall,T-2\n"), false);
        ImportReport report = take(
                Imports.Kind.SEATS, bytes("branch,area,label\nTower,Hall,T-1\nTower,Hal,T-3\nTowr,Hall,T-4\n"), true);
        assertThat(report.changes())
                .extracting(ImportReport.Change::kind)
                .containsExactly(ImportReport.Kind.ADDED, ImportReport.Kind.ADDED, ImportReport.Kind.MISSING);
        assertThat(report.changes().get(0).details()).startsWith("a new area; ");
        assertThat(report.changes().get(1).details()).startsWith("a new library; ");
        assertThat(report.changes().get(2).key()).contains("T-2");
    }

    @Test
    void exportedFilesReimportWithoutChanges() {
        for (Imports.Kind kind : List.of(Imports.Kind.PEOPLE, Imports.Kind.SEATS)) {
            for (boolean excel : List.of(true, false)) {
                var call = new Call(STAFF, "", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
                byte[] file =
                        kind == Imports.Kind.PEOPLE ? one.exports.people(call, excel) : one.exports.seats(call, excel);
                ImportReport report = take(kind, file, false);
                assertThat(report.problems()).isEmpty();
                assertThat(report.counts().added() + report.counts().changed()).isZero();
                assertThat(report.counts().unchanged()).isPositive();
            }
        }
    }
}
