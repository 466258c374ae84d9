package dlsms.feature.imports.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Role;
import dlsms.feature.imports.ImportExportClient;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class LoanImportsTest {

    private static final String TITLES = "branch,area,label,student_id,first_day,last_day,key,key_status,kind,broken\n";
    private static final String DONE = "\"done\":true";
    private static final String SAME = "\"added\":0,\"changed\":0";

    private WebNode node;
    private JsonCalls staff;
    private ImportExportClient tables;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
        tables = new ImportExportClient(staff);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** Replaces each {N} with the date in N days. */
    private String dated(String text) {
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        return Pattern.compile("\\{(-?\\d+)}")
                .matcher(text)
                .replaceAll(
                        days -> today.plusDays(Integer.parseInt(days.group(1))).toString());
    }

    private String take(String rows, String... options) {
        return tables.take("loans", TITLES + dated(rows).replaceAll("(?m)^", "Main Library,Basement,"), options);
    }

    @Test
    void previewShowsEveryFieldAndImportNotifiesNobody() {
        String rows =
                "L1,S2021001,{-30},{60},K1\nL1,S2021002,{61},{90},K1\nC1,,,,,,carrel,yes\nL2,S2021003,,{9},4711,code";
        assertThat(take(rows, "validate_only"))
                .contains(
                        "L1 (new place)",
                        dated("kind: locker, out_of_order: no, student_id: S2021001, first_day: {-30},"
                                + " last_day: {60}, extension_days: 0, key: K1, key_status: issued"));
        assertThat(tables.rows("loans")).isEmpty();

        assertThat(take(rows)).contains(DONE);
        assertThat(tables.rows("loans"))
                .containsExactly(
                        dated("Main Library,Basement,L1,locker,no,S2021001,{-30},{60},0,K1,issued"),
                        dated("Main Library,Basement,L1,locker,no,S2021002,{61},{90},0,,none"),
                        "Main Library,Basement,C1,carrel,yes,,,,,,",
                        dated("Main Library,Basement,L2,locker,no,S2021003,{0},{9},0,,code"));
        assertThat(take(rows)).contains(DONE, SAME);
        staff.ok("POST /v1/loans/1:end", "{'reason':'Moved away'}");
        assertThat(noticeKinds()).containsExactly("LOAN_ENDED");
    }

    @Test
    void peopleAreFoundByEmailOrCardAndKnownPlacesByLabel() {
        JsonCalls.account(node, "ada", "{'email':'ada@example.org','card':'00417'}");
        take("1\n2");
        assertThat(tables.take("loans", dated("Schließfach;E-Mail;Ausweis;Bis\n1;ADA@example.org;;{5}\n2;;00417;{5}")))
                .contains(DONE);
        assertThat(tables.rows("loans")).hasSize(2).allMatch(row -> row.contains(",ada,"));
    }

    @Test
    void formattedNumbersDoNotAddPlaces() {
        take("1,S2021001,,{5},17\n1203");
        assertThat(take("1.0,S2021001,,{5},17.0\n\"1,203\"")).contains(DONE, SAME);
        assertThat(take("1.203")).contains("has dots as thousands separators");
    }

    @Test
    void correctedFileUpdatesAndReplacesHoldersOnlyOnRequest() {
        take("L1,S2021001,{-3},{60},K1\nL2,S2021002,{-3},{60}\nL3,S2021003,{-3},{60}");
        String corrected = "L1,S2021001,,{70},,,carrel\nL2,S2021004,{-1},{60},K2";
        assertThat(take(corrected))
                .contains("a loan that the file lacks", "\"missing\":2")
                .doesNotContain(DONE);
        assertThat(take(corrected, "remove_missing")).contains(DONE, dated("last_day: {60} → {70}"));
        assertThat(tables.rows("loans"))
                .containsExactly(
                        dated("Main Library,Basement,L1,carrel,no,S2021001,{-3},{70},0,K1,issued"),
                        dated("Main Library,Basement,L2,locker,no,S2021004,{-1},{60},0,K2,issued"),
                        "Main Library,Basement,L3,locker,no,,,,,,");
    }

    @Test
    void holderIsNotifiedIfAnImportTakesDays() {
        take("L1,S2021001,{-3},{60}");
        take("L1,S2021001,{-1},{70}");
        assertThat(noticeKinds()).as("after an import that takes no future day").isEmpty();

        take("L1,S2021001,,{30}");
        take("L1,S2021001,{5},{20}");
        assertThat(noticeKinds()).containsExactly("LOAN_MADE", "LOAN_ENDS_SOON");

        assertThat(take("L1", "remove_missing")).contains(DONE);
        assertThat(noticeKinds()).containsExactly("LOAN_ENDED", "LOAN_MADE", "LOAN_ENDS_SOON");
    }

    @Test
    void holderIsNotifiedIfAnImportMovesTheEndIntoThePast() {
        take("L1,S2021001,{-9},{60}");

        assertThat(take("L1,S2021001,,{-2}\nL2,S2021001,,{60}")).contains(DONE);

        assertThat(noticeKinds()).containsExactlyInAnyOrder("LOAN_ENDED", "LOAN_MADE");
    }

    @Test
    void holderIsNotifiedOfAMoveButNotOfJoinedLoans() {
        take("L1,S2021001,{-3},{30}\nL1,S2021001,{31},{60}");

        assertThat(take("L1,S2021001,{-3},{60}", "remove_missing")).contains(DONE, "\"missing\":1");
        assertThat(noticeKinds()).isEmpty();

        assertThat(take("L2,S2021001,{-3},{60}", "remove_missing")).contains(DONE);
        assertThat(noticeKinds()).containsExactlyInAnyOrder("LOAN_ENDED", "LOAN_MADE");
    }

    @Test
    void holderIsNotifiedIfACorrectedImportRestoresTheLoan() {
        take("L1,S2021001,{-9},{60}");
        take("L1,S2021001,{-9},{-2}");

        assertThat(take("L1,S2021001,{-9},{60}")).contains(DONE);

        assertThat(noticeKinds()).containsExactly("LOAN_MADE", "LOAN_ENDED");
    }

    @Test
    void holderIsNotifiedOfAMoveInALargeImport() {
        take("L1,S2021001,{-9},{60}");
        String newPlaces = IntStream.range(2, 600).mapToObj(at -> "L" + at).collect(Collectors.joining("\n"));

        assertThat(take("L1\n" + newPlaces + "\nL600,S2021001,,{60}", "remove_missing"))
                .contains(DONE);

        assertThat(noticeKinds()).containsExactlyInAnyOrder("LOAN_ENDED", "LOAN_MADE");
    }

    @Test
    void holderIsNotifiedIfARemovedLoanIsImportedAgain() {
        take("L1,S2021001,{-9},{60}");
        take("L1", "remove_missing");

        assertThat(take("L1,S2021001,{-9},{60}")).contains(DONE);
        assertThat(take("L1,S2021001,{-9},{70}")).contains(DONE);

        assertThat(noticeKinds()).containsExactly("LOAN_MADE", "LOAN_ENDED");
    }

    @Test
    void holderIsNotifiedIfAShortenedLoanIsLengthenedAgain() {
        take("L1,S2021001,{-9},{60}");
        take("L1,S2021001,{-9},{20}");

        assertThat(take("L1,S2021001,{-9},{60}")).contains(DONE);

        assertThat(noticeKinds()).containsExactly("LOAN_MADE", "LOAN_ENDS_SOON");
    }

    @Test
    void holderIsNotifiedIfAnotherOfTheirLoansReplacesTheEndedOne() {
        take("L1,S2021001,{-9},{60}\nL2,S2021001,{-9},{20}");

        assertThat(take("L1,S2021001,{-9},{-2}\nL2,S2021001,{-9},{60}")).contains(DONE);

        assertThat(noticeKinds()).containsExactlyInAnyOrder("LOAN_ENDED", "LOAN_MADE");
    }

    @Test
    void holderIsNotifiedIfALoanWithAnOverdueKeyIsCorrected() {
        take("L1,S2021001,{-9},{-2},K1,issued");

        assertThat(take("L1,S2021001,{-9},{60},K1,issued")).contains(DONE);

        assertThat(noticeKinds()).startsWith("LOAN_MADE");
    }

    @Test
    void holderIsNotifiedIfAPostponedStartIsRestored() {
        take("L1,S2021001,{-9},{60}");
        take("L1,S2021001,{10},{60}");

        assertThat(take("L1,S2021001,{-9},{60}")).contains(DONE);

        assertThat(noticeKinds()).containsExactly("LOAN_MADE", "LOAN_MADE");
    }

    @Test
    void holderIsNotNotifiedOfTheSameDaysInAnotherTimeZone() {
        take("L1,S2021001,{-3},{60},K1");
        staff.ok("POST /v1/openingHours:set", "{'time_zone':'Europe/Berlin'}");

        assertThat(take("L1,S2021001,{-3},{60},K2")).contains(DONE);

        assertThat(noticeKinds()).isEmpty();
    }

    @Test
    void noticesOfEndedAndNewLoansHaveTheirPeriods() {
        take("L1,S2021001,{-3},{60}");
        take("L1", "remove_missing");
        take("L1,S2021001,{61},{120}");

        assertThat(noticeKinds()).containsExactly("LOAN_MADE", "LOAN_ENDED");
        assertThat(noticeValues("start_time")).containsExactly(dated("{61}T00:00:00Z"), dated("{-3}T00:00:00Z"));
        assertThat(noticeValues("end_time")).containsExactly(dated("{121}T00:00:00Z"), dated("{61}T00:00:00Z"));
    }

    private List<String> noticeKinds() {
        return noticeValues("kind");
    }

    private List<String> noticeValues(String field) {
        return new JsonCalls(node, node.token(1, Role.STUDENT))
                .get("/v1/users/me/notices").getAsJsonArray("notices").asList().stream()
                        .map(notice -> notice.getAsJsonObject().get(field).getAsString())
                        .toList();
    }

    @Test
    void missingLoanStaysWhileItsKeyIsOut() {
        take("L1\nL2,S2021002,{-3},{60}\nL3,S2021003,{-3},{60}");
        staff.ok("POST /v1/loans/1:handOver", "{'key':'K2'}");
        String kept = dated("Main Library,Basement,L2,locker,no,S2021002,{-3},{60},0,K2,issued");

        assertThat(take("L1", "remove_missing")).contains(DONE, "\"missing\":1", "because its key is out");
        assertThat(tables.rows("loans")).contains(kept, "Main Library,Basement,L3,locker,no,,,,,,");

        assertThat(take("L2,S2021004,,{60},K2", "remove_missing"))
                .contains("because its key is out")
                .doesNotContain(DONE);
        assertThat(tables.rows("loans")).contains(kept);

        assertThat(take("L2,S2021002,,{60},,none")).contains(DONE);
        assertThat(take("L2,S2021004,,{60},K2", "remove_missing")).contains(DONE);
    }

    @Test
    void endedLoansAreNotRevivedButOverdueKeysAreKept() {
        String rows = "L1,S2021001,{-3},{60},K1\nL2,S2021002,{-9},{-2},K2\nL3,S2021003,{-9},{-2},K3,issued";
        assertThat(take(rows)).contains(DONE, "the loan is over", "\"left_out\":1");
        staff.ok("POST /v1/loans/1:end", "{'reason':'Moved away'}");
        assertThat(take(rows, "remove_missing")).contains(DONE, SAME, "ended here");
        assertThat(staff.get("/v1/branches/Main Library/loans?filter=OVERDUE").getAsJsonArray("loans"))
                .hasSize(2);
        assertThat(tables.take("loans", tables.export("loans", "XLSX")).toString())
                .contains(DONE, SAME, "\"left_out\":0");
    }

    @Test
    void anyErrorPreventsTheWholeImport() {
        take("007");
        Map.of(
                        "L1,nobody,,{5}",
                        "matches no account",
                        "L1,,,{5}",
                        "the borrower is missing",
                        "L1,S2021001",
                        "the date is missing",
                        "L1,S2021001,,03/04/2031",
                        "two different dates",
                        "L1,S2021001,{9},{5}",
                        "must not be before",
                        "L1,S2021001,,{5}\nL1,S2021002,{5},{9}",
                        "promised to others",
                        "L1,S2021001,,{5},,,,yes",
                        "is out of order",
                        "L1,S2021001,,{5},,yes\nL1,S2021002,{6},{9},,yes",
                        "must come back",
                        "7",
                        "lost its leading zeros",
                        "L1,,,,,,box",
                        "must be locker")
                .forEach((rows, problem) -> assertThat(take("L9\n" + rows)).contains(problem));
        assertThat(take("L1,,,,K1,issued")).contains("the borrower is missing");
        assertThat(take("L1,S2021001,,{5}T22:00:00Z")).contains("is not a local date");
        assertThat(take("L1,S2021001,,{5},no")).contains("is not a key number");
        assertThat(tables.rows("loans")).hasSize(1);
    }

    @Test
    void lentSeatCannotBeReservedAndIrreplaceableReservedSeatCannotBeLent() {
        String seat = TITLES + "Main Library,Silent Study Zone,1,%s,,,seat";
        String lent = dated(seat.formatted("S2021001,,{9}"));
        String reservation = dated("{'seat_id':1,'start_time':'{2}T10:00:00Z','end_time':'{2}T11:00:00Z'}");
        JsonCalls student = JsonCalls.student(node, "ada");
        assertThat(tables.take("loans", lent)).contains(DONE);
        assertThat(student.outcome("POST /v1/reservations", reservation)).isNotEqualTo("OK");
        assertThat(tables.take("loans", seat.formatted(",,"), "remove_missing")).contains(DONE);
        student.ok("POST /v1/reservations", reservation);
        staff.ok("PATCH /v1/seats/1", "{'people':40}");
        assertThat(tables.take("loans", lent)).contains("must be cancelled first");

        staff.ok("PATCH /v1/seats/1", "{'area':'Attic','label':'Z9'}");
        assertThat(tables.rows("loans")).containsExactly("Main Library,Attic,Z9,seat,no,,,,,,");
        assertThat(tables.take("loans", tables.export("loans", "CSV")).toString())
                .contains(DONE, SAME);
    }

    @Test
    void endedLoanIsNotRevivedByARowWithAnotherLastDay() {
        take("L1,S2021001,{-3},{60}");
        staff.ok("POST /v1/loans/1:end", "{'reason':'Moved away'}");
        assertThat(take("L1,S2021001,,{70}")).contains(DONE, SAME, "ended here");
    }

    @Test
    void keysDoNotChangeSilently() {
        take("L1,S2021001,,{9},,code\nL2,S2021002,,{9},K2");
        assertThat(take("L1,S2021001,,{9},4711\nL2,S2021002,,{9},,none"))
                .contains(DONE, "no longer count as issued", "\"left_out\":0")
                .doesNotContain("4711");
    }

    @Test
    void changeOfKindNeedsTheAreaAndIsShown() {
        take("1");
        assertThat(tables.take("loans", "label,kind\n1,carrel")).contains("is a new place");
        assertThat(take("1,S2021001,,{9},,,carrel")).contains("locker → carrel");
    }

    @Test
    void administratorImportsSeveralBatches() {
        tables = new ImportExportClient(JsonCalls.account(node, "admin", "{'staff_of':{'role':'ADMINISTRATOR'}}"));
        String rows = IntStream.range(0, 600)
                .mapToObj(at -> "L" + at + ",S2021001,,{30}")
                .collect(Collectors.joining("\n"));
        assertThat(take(rows + "\nL599,S2021002,,{9}")).contains("\"row\":601,\"column\"");
        assertThat(take(rows)).contains(DONE);
        assertThat(tables.rows("loans")).hasSize(600).allMatch(row -> row.contains("S2021001"));
    }
}
