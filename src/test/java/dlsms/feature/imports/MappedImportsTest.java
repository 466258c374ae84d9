package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tier.All
class MappedImportsTest {

    private static final String PLACE = "'fixed_values':{'branch':'Elm','area':'%s'}";

    private static WebNode node;
    private static JsonCalls staff;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
        store("seats", "branch,area,label\nOak,Upstairs,Room 201", "");
        store("users", "id,name,email\nalind,Ada Lind,alind@uni.example", "");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String body(String table, String mapping, boolean isPreview) {
        return "{'file':'%s','validate_only':%s%s}"
                .formatted(
                        Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8)),
                        isPreview,
                        mapping.isEmpty() ? "" : "," + mapping);
    }

    private static JsonObject preview(String kind, String table, String mapping) {
        return staff.ok("POST /v1/" + kind + ":import", body(table, mapping, true));
    }

    private static List<String> store(String kind, String table, String mapping) {
        return rows(staff.ok("POST /v1/" + kind + ":import", body(table, mapping, false)));
    }

    /** Returns the new and changed rows of a report that must have no problems. */
    private static List<String> rows(JsonObject report) {
        assertThat(report.getAsJsonArray("problems")).isEmpty();
        return report.getAsJsonArray("rows").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(row -> row.get("row").getAsInt() > 0)
                .map(row -> row.get("title").getAsString() + "; "
                        + row.get("details").getAsString())
                .toList();
    }

    private static String problems(JsonObject report) {
        return report.get("problems").toString();
    }

    @Test
    void mappedColumnDisplacesTheUsualTitleAndWordsAreReplaced() {
        JsonObject report = preview("users", "Student ID,#,Name,Debt\n7,n1,Ann,OWES\n8,n2,Ben,", """
                'columns':[{'title':'#','name':'student_id'},{'title':'debt','name':'blocked'},{'title':'Typo'}],
                'fixed_values':{'group':' law '},'words':[{'column':'blocked','word':'owes','meaning':'yes'}]""");
        assertThat(rows(report).get(0)).startsWith("n1;").contains("group: law,", "blocked: yes");
        assertThat(rows(report).get(1)).contains("blocked: no");
        assertThat(report.get("format").getAsString()).contains("not in the file: 'Typo'");
        assertThat(report.get("words").toString()).contains("\"word\":\"OWES\",\"meaning\":\"yes\"");
    }

    @Test
    void fixedValuesReplaceColumnsAndTurnNoRemarkIntoASeat() {
        assertThat(rows(preview(
                        "seats", "Location,Seat\nx,12\nx,Row 3\n,Total: 2\nPrinted today,", PLACE.formatted("A"))))
                .map(row -> row.split(";")[0])
                .containsExactly("Elm, A, 12", "Elm, A, Row 3");
        assertThat(rows(preview(
                        "openingHours", "day,opens,closes\nMo-Su,8:00,20:00", "'fixed_values':{'branch':'Oak'}")))
                .singleElement()
                .asString()
                .startsWith("Oak;");
    }

    @Test
    void reservationColumnsCanBeJoined() {
        assertThat(rows(preview("reservations", "id,On,At,end,status\nalind,2025-03-03,09:00,11:00,X", """
                'columns':[{'title':'On','name':'start'},{'title':'At','name':'start'}],
                'fixed_values':{'label':'Room 201'},'words':[{'column':'status','word':'X','meaning':'no-show'}]""")))
                .singleElement()
                .asString()
                .contains("Room 201", "2025-03-03 09:00 to 2025-03-03 11:00, no-show");
    }

    @Test
    void refusedFileStillListsItsColumns() {
        assertThat(preview("seats", "branch,Zone,Room,label\na,b,c,d", "").getAsJsonArray("columns"))
                .hasSize(4);
        assertThat(preview("seats", "Haus,Desk\na,b", "").get("columns").toString())
                .contains("Haus", "label");
        assertThat(problems(preview("seats", "Name,Enabled,Description,Capacity\nR1,,,6", "")))
                .contains("'library'", "one value for all rows");
    }

    @Test
    void invalidMappingsAreRefused() {
        Map.of(
                        "'columns':[{'title':'id','name':'opens'}]",
                        "there is no column",
                        "'fixed_values':{'':'x'}",
                        "there is no column",
                        "'words':[{'column':'state'}]",
                        "there is no column",
                        "'columns':[{'title':'id','name':'group'}],'fixed_values':{'group':'x'}",
                        "choose one",
                        "'fixed_values':{'group':'" + "x".repeat(501) + "'}",
                        "mappingCharsMax",
                        "'words':[" + "{},".repeat(1_000) + "{}]",
                        "mappingEntriesMax")
                .forEach((mapping, why) -> assertThat(
                                staff.send("POST /v1/users:import", body("id\nn1", mapping, false))
                                        .body())
                        .contains(why));
    }

    @Test
    void requestWithAnotherMappingIsNoRetry() {
        for (String group : List.of("law", "physics")) {
            String body = body("id,name\nr1,Ann", "'fixed_values':{'group':'" + group + "'}", false)
                    .replace('\'', '"');
            node.send(WebNode.post(staff.request("/v1/users:import").setHeader("Idempotency-Key", "same"), body));
            assertThat(staff.get("/v1/users/student:r1").toString()).contains(group);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Capacity            | 6        | people: 6,.*group_room: yes
            Capacity            | 0        | people: 1,.*group_room: no
            Capacity,group_room | 2,no     | people: 2,.*group_room: no
            Capacity,people     | 6,4      | people: 4,.*group_room: no
            Inactive            | yes      | closed: yes
            Enabled             | No       | closed: yes
            Status              | Inactive | closed: yes
            Status              | Inactif  | closed: yes
            Maximum Capacity    | 6        | people: 6,.*group_room: yes
            Status              | Active   | closed: no
            Status              | 0        | closed: no
            Name,Category       | a,b      | label: R1
            """)
    void capacityAndActivityAreUnderstood(String titles, String cells, String stored) {
        assertThat(rows(preview("seats", "label," + titles + "\nR1," + cells, PLACE.formatted("A")))
                        .getFirst())
                .containsPattern(stored);
    }

    @Test
    void gridOfWeekdaysCanBeMapped() {
        assertThat(rows(preview("openingHours", "Site,Semaine,Samedi\nOak,8h-20h,fermé", """
                'columns':[{'title':'Site','name':'branch'},{'title':'Semaine','name':'monday_to_friday'},
                {'title':'Samedi','name':'saturday'}],
                'words':[{'column':'saturday','word':'fermé','meaning':'closed'}]"""))
                        .getFirst())
                .startsWith("Oak; Mon 08:00-20:00")
                .endsWith("Fri 08:00-20:00, Sat closed, Sun closed");
    }

    @ParameterizedTest
    @CsvSource({
        "2099-09-30,'',no",
        "2020-09-30,'',yes",
        "2099-09-30,9999-12-31,yes",
        "2099-09-30,2020-01-01,no",
        "0000-00-00,NULL,no",
        "'',1,yes",
        "01/02/2099,12/31/9999,yes",
        "2958465,0,no"
    })
    void expiredAndRestrictedKohaPatronsAreBlocked(String expiry, String debarred, String blocked) {
        String table = "cardnumber,surname,firstname,categorycode,dateexpiry,debarred,userid\n4711,Ott,Kim,UG,%s,%s,ko";
        assertThat(rows(preview("users", table.formatted(expiry, debarred), "")).getFirst())
                .contains("ko, name: Kim Ott, group: ug, card: 4711, blocked: " + blocked);
    }

    @Test
    void accountDatesLiftTheirBlockAndAreNeverGuessed() {
        store("users", "userid,dateexpiry\nk1,2020-01-01", "");
        assertThat(store("users", "userid,dateexpiry\nk1,2099-01-01", "")).containsExactly("k1; blocked: yes → no");
        assertThat(store("users", "userid,Expiry date\nalind,2020-01-01", "")).isEmpty();
        assertThat(problems(preview("users", "userid,dateexpiry\nk1,01/02/2027", "")))
                .contains("not a clear date");
    }

    @Test
    void libreBookingFileDamagedByASpreadsheetIsRefused() {
        String table = """
        'Name','Status','Schedule','Resource Type','Maximum Concurrent Reservations
        R1''','Available','Default',''
        'R2','Available','Default',''
        """.replace('\'', '"');
        assertThat(problems(preview("seats", table, PLACE.formatted("A")))).contains("part of the header row");
    }

    @Test
    void hiddenSortKeysOfMrbsAreDropped() {
        String table = "Name,Enabled,Description,Capacity,Notification emails,\nRoom 3Room 3,,,6,,\n1010,,,0,,";
        assertThat(rows(preview("seats", table, PLACE.formatted("A"))))
                .map(row -> row.split(";")[0])
                .containsExactly("Elm, A, Room 3", "Elm, A, 1010");
    }

    @Test
    void unknownStatusBesideActiveIsRefused() {
        assertThat(problems(preview("seats", "label,Status\nR1,Active\nR2,Repair", PLACE.formatted("A"))))
                .contains("Repair");
    }

    @Test
    void seatNumberIsALabelOrAnIdAndNeverAGuess() {
        String place = PLACE.formatted("Numbered");
        String added = store("seats", "Seat number\n1\n2", place).getFirst();
        assertThat(added).startsWith("Elm, Numbered, 1;");
        assertThat(store("seats", "Seat number\n1\n2", place)).isEmpty();
        String id = added.replaceFirst(".*number: ([0-9]+),.*", "$1");
        String byId = "Seat number,power\n" + id + ",yes";
        assertThat(rows(preview("seats", byId, place))).containsExactly("Elm, Numbered, 1; power: no → yes");
        assertThat(problems(preview("seats", byId + "\n9999,yes", place))).contains("match it");

        store("seats", "label\n" + id, place);
        assertThat(problems(preview("seats", byId, place))).contains("match it");
        assertThat(rows(preview("seats", byId.replace("Seat number", "number"), place))
                        .getFirst())
                .startsWith("Elm, Numbered, 1;");
        Map.of("number", "1", "label", id)
                .forEach((name, label) -> assertThat(rows(preview(
                                        "seats",
                                        byId,
                                        place + ",'columns':[{'title':'Seat number','name':'" + name + "'}]"))
                                .getFirst())
                        .startsWith("Elm, Numbered, " + label + ";"));

        String history = "id,Seat number,start,end,status\nalind,2,2025-03-03 09:00,11:00,completed";
        assertThat(problems(preview("reservations", history, ""))).contains("match it");
        assertThat(rows(preview("reservations", history, place)).getFirst()).contains("Elm, Numbered, 2;");
    }

    @Test
    void spacesOfOtherProductsAreRecognised() {
        String libCal = "Location,Zone,Category,Space Name,Active/Inactive,Capacity\nElm,A,Study,R1,I,6";
        assertThat(preview("seats", libCal, "").get("format").getAsString()).endsWith("exported by LibCal");
        assertThat(List.of(
                        preview("seats", libCal, ""),
                        preview("seats", """
                        "Name","Status","Schedule","Resource Type","Location","Maximum Concurrent Reservations
                        "R1","Hidden","Default","","A"
                        """, "'fixed_values':{'branch':'Elm'}"),
                        preview("seats", """
                        "Name","Status","Schedule","Resource Type","Maximum Concurrent Reservations,"Power","Quiet"\r
                        "R1","Unavailable","Default","","0","1"
                        """, PLACE.formatted("A")),
                        preview("seats", "Name;Enabled;Description;Capacity\nR1;No;;6", PLACE.formatted("A")),
                        preview("seats", "Name,Enabled,Approvers,Allowed bookers\nR1,No,No,No", PLACE.formatted("A"))))
                .allSatisfy(report -> assertThat(rows(report))
                        .singleElement()
                        .asString()
                        .contains("Elm, A, R1;", "closed: yes", "power: no"));
    }

    @ParameterizedTest
    @CsvSource({
        "Confirmed,Yes,completed",
        "Confirmed,No,no-show",
        "Self-Booked,'',completed",
        "Self-Booked,No,no-show",
        "Confirmed (Payment Pending),Yes,completed",
        "Checked Out,Yes,completed",
        "Mediated Approved,'',completed",
        "Cancelled by System,No,no-show",
        "Cancelled by System,'',cancelled",
        "Cancelled by User,No,cancelled",
        "Mediated Denied,'',cancelled"
    })
    void libCalStatusDependsOnWhoShowedUp(String status, String showedUp, String stored) {
        String table = """
                Space Name,Account,From Date,From Time,To Date,To Time,Status,Showed Up
                Room 201,alind,2025-03-03,09:00,2025-03-04,02:00,%s,%s""";
        assertThat(rows(preview("reservations", table.formatted(status, showedUp), "")))
                .containsExactly("alind at Oak, Upstairs, Room 201; 2025-03-03 09:00 to 2025-03-04 02:00, " + stored);
    }

    @Test
    void reservationsOfOtherProductsAreRecognised() {
        String libreBooking = """
                Resource,Begin,End,Reference Number,User,Email,Status
                Room 201,3/13/25 9:00 AM,3/13/25 1:00 PM,65f,Ada Lind,alind@uni.example,Created""";
        String mrbs = """
                Brief description;Area;Room;Start time;End time;Created by;Confirmation status
                Study;Oak;Room 201;%1$s at 9:00 AM;%1$s at 1:00 PM;alind (Ada Lind);Confirmed
                """.formatted("Thursday, March 13, 2025");
        String seatsurfing = """
                Name;Area;Space;Enter;Leave;email
                Ada Lind;Upstairs;Room 201;2025-03-13, 09:00;2025-03-13, 13:00;alind@uni.example""";
        for (String table : List.of(libreBooking, mrbs, seatsurfing)) {
            assertThat(rows(preview("reservations", table, "")).getFirst())
                    .startsWith("alind at Oak, Upstairs, Room 201; 2025-03-13 09:00 to 2025-03-13 13:00, completed");
        }
        assertThat(problems(preview("reservations", mrbs.replace(";Confirmed", ";Tentative"), "")))
                .contains("Tentative");
    }

    @Test
    void mrbsReportIsReadInOtherLanguages() {
        String french = """
                Brève description;Lieu;Salle;Date de début;Date de fin;Créée par;Etat de la confirmation
                Étude;Oak;Room 201;%1$s à 09:00;%1$s à 13:00;alind (Ada Lind);Confirmé
                """.formatted("jeudi 13 mars 2025");
        String polish = """
                Strefa;Pokój;Od;Do;Autor
                Oak;Room 201;09:00 - %1$s;13:00 - %1$s;alind (Ada Lind)
                """.formatted("czwartek 13 marca 2025");
        String mapping = """
                'columns':[{'title':'Strefa','name':'branch'},{'title':'Pokój','name':'label'},
                {'title':'Od','name':'start'},{'title':'Do','name':'end'},{'title':'Autor','name':'student_id'}]""";
        assertThat(List.of(preview("reservations", french, ""), preview("reservations", polish, mapping)))
                .allSatisfy(report -> assertThat(rows(report))
                        .containsExactly(
                                "alind at Oak, Upstairs, Room 201; 2025-03-13 09:00 to 2025-03-13 13:00, completed"));
    }

    @Test
    void mappedFileIsCleanedUpLikeARecognisedOne() {
        String mapping = PLACE.formatted("A") + ",'columns':[{'title':'Nom','name':'label'}]";
        assertThat(rows(preview("seats", "Nom,x\nSalle 3Salle 3\n101101\nArt &amp;amp; Film", mapping)))
                .map(row -> row.split(";")[0])
                .containsExactly("Elm, A, Salle 3", "Elm, A, 101101", "Elm, A, Art & Film");
    }

    @Test
    void htmlEscapesOfLibreBookingAreRemoved() {
        store("seats", "branch,area,label\nOak,Upstairs,Media & Film", "");
        store("users", "id,name,email\nuna,Una O'Hara,o'hara@uni.example", "");
        String table = """
                Resource,Begin,End,Reference Number,Email
                Media &amp; Film,2025-03-13 09:00,2025-03-13 11:00,r1,o&#039;hara@uni.example""";
        assertThat(rows(preview("reservations", table, "")).getFirst())
                .startsWith("una at Oak, Upstairs, Media & Film;");
    }

    @Test
    void libCalContainerIsSkippedAndItsSeatsAreAdded() {
        JsonObject spaces =
                preview("seats", "Location,Zone,Category,Space Name,Type (B/C)\nElm,A,x,Hall,C\nElm,A,x,R1,B", "");
        assertThat(rows(spaces)).singleElement().asString().startsWith("Elm, A, R1;");
        assertThat(spaces.get("format").getAsString()).endsWith("without row 2 (the container 'Hall')");
        assertThat(rows(preview("seats", "Location,Zone,Space Name,Seat Name\nElm,A,Hall,Desk 1", ""))
                        .getFirst())
                .startsWith("Elm, A, Hall Desk 1;");
    }

    @ParameterizedTest
    @CsvSource({"2025-03-03,10:15,10:15", "2025-03-03,11:20,11:00", "2025-03-03,09:00,09:01", "-,-,11:00"})
    void earlyCheckOutEndsAReservation(String day, String time, String end) {
        String table = """
                Space Name,From Date,From Time,To Time,Checked Out Date,Checked Out Time
                Room 201,2025-03-03,09:00,11:00,%s,%s""";
        assertThat(rows(preview("reservations", table.formatted(day, time), "")).getFirst())
                .contains("09:00 to 2025-03-03 " + end);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users        | id,name       | alind,#N/A    | correct its formula
            users        | id,group      | alind,#¡REF!  | correct its formula
            users        | id,email      | alind,#NV     | correct its formula
            users        | id,name       | alind,0       | lookup formula
            users        | id,card       | alind,0       | lookup formula
            users        | id,group      | alind,0       | lookup formula
            seats        | branch,area,label      | Oak,#N/A,R9                         | correct its formula
            loans        | branch,area,label      | Oak,#N/D,L1                         | correct its formula
            bookingRules | rule,value,group       | minutes_max,60,#N/A                 | correct its formula
            openingHours | date,opens,reason      | 2099-01-01,closed,#N/A              | correct its formula
            openingHours | day,opens,closes       | Mo-Su,12:00,1:00                    | morning or afternoon
            reservations | email,label,start,end  | #N/A,Room 201,2025-03-03 9:00,11:00 | correct its formula
            reservations | label,start,end        | Room 201,2025-03-03 12:00,1:00      | morning or afternoon
            reservations | label,start,end        | Room 201,2025-03-03 1:00 pm,3:00    | morning or afternoon
            reservations | label,start,end        | Room 201,2025-03-03 1:00,3:00 pm    | morning or afternoon
            """)
    void unclearCellIsAProblemOfItsRow(String kind, String titles, String cells, String why) {
        assertThat(problems(preview(kind, titles + "\n" + cells, ""))).contains("\"row\":2", why);
    }

    @Test
    void twelveHourClockWithoutAmAndPmIsAProblemOfTheFile() {
        String table = "label,date,start,end\nRoom 201,2025-03-03,11:00,1:00\nRoom 201,2025-03-03,2:00,4:00";
        assertThat(problems(preview("reservations", table, ""))).contains("12-hour clock");
    }

    @Test
    void groupZeroIsAcceptedAmongNumberedGroups() {
        assertThat(rows(preview("users", "id,group\nn1,0\nn2,3", ""))).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Inactif",
                "Désactivé",
                "Inactiva",
                "Inattivo",
                "Inativo",
                "Inactief",
                "nieaktywny",
                "Neaktivní",
                "Неактивен",
                "Pasif",
                "Radié(e)",
                "baja"
            })
    void inactiveStatusInAnotherLanguageBlocks(String status) {
        assertThat(rows(preview("users", "id,name,status\nn1,Ann," + status + "\nn2,Ben,Actif", "")))
                .map(row -> row.contains("group") + " " + row.endsWith("yes"))
                .containsExactly("false true", "false false");
    }

    @Test
    void unknownStatusIsNamed() {
        assertThat(preview("users", "id,status\nn1,Bachelor\nn2,n/a", "")
                        .get("format")
                        .getAsString())
                .endsWith("unknown statuses, which are read as groups and block no account: 'Bachelor', 'n/a'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            loans | 1 | No.,Type,Floor/1,Locker,Basement/2,Locker,Basement/C1,Carrel,Third
            seats | 1 | Floor,Desk ID,Type,Noise,Equipment/First,101,Desk,Quiet,Monitor/First,102,Desk,Quiet,
            seats | 1 | Building,Name,Type,Noise/Library,Oak,Desk,Quiet/Library,Elm,Desk,Talking
            seats | 1 | Building,Name,Type,Noise/Library,Oak,Desk,Quiet
            seats | 1 | Library,Floor,Name,Type,Noise/Library,First,A1,Desk,Quiet/Annex,Second,B1,Sofa,Loud
            seats | 1 | Gebäude,Etage,Name/Bibliothek,EG,Eiche/Bibliothek,OG,Ulme/Mensa,UG,Esche
            seats | 3 | Our desks//Haus,Nr,Art/Bibliothek,1,Platz/Bibliothek,2,Platz
            seats | 3 | Library,Oak//Library,Area,Seat,Colour/Oak,Hall,1,red
            seats | 2 | Library,Oak/Area,Seat/Hall,1
            seats | 3 | Report,Seats/Library,Oak/Library,Area,Remarks/Oak,Hall,x
            users | 2 | Exported,2026-01-01,by,admin/ID,Faculty,Term/n1,Law,3
            users | 2 | f_one,f_two,f_three/ID,Name,Faculty/n1,Ann,Law
            users | 2 | Students, winter/ID,Faculty/n1,Law
            users | 2 | Students, staff, and guests/ID,Faculty,Term/n1,Law,3
            users | 2 | Students, winter/ID,Name,Address 1/n1,Ann,5 Elm St
            loans | 1 | No.,Type,Floor/C1,Carrel,Third/5,Locker,Basement
            users | 1 | ID/n1,left in May
            users | 2 | Personal,,Fees,,Other/ID,Name,2026,2027/n1,Ann,3,4/n2,Ben,5,6
            users | 3 | ID,4711/Name,Winter list/Student ID,Faculty/n1,Law/n2,Law
            users | 1 | ID,Name/ann,Ann/ID,Name/n1,Ben/n2,Cy
            seats | 2 | Total,2/Area,Seat,PC1/Hall,1,x1/Hall,2,x2
            seats | 2 | Library,Oak/Seat,Colour/1,red/2,red
            seats | 1 | Building,Name,Type/Library,Oak,Desk/B2,Elm,Desk/B3,Ash,Sofa
            seats | 1 | Building,Name,Type/Library,A1,Desk/B12,A2,PC1/B13,A3,PC2
            """)
    void firstPlausibleRowHasTheTitlesWhateverIsMapped(String kind, int row, String lines) {
        String table = lines.replace('/', '\n');
        String title = table.lines().toList().get(row - 1).split(",")[0];
        String name = kind.equals("users") ? "student_id" : "label";
        String fixed = "'fixed_values':{'%s':'Oak'}".formatted(kind.equals("users") ? "group" : "branch");
        for (String mapping : List.of(
                "",
                fixed,
                "'columns':[{'title':'%s'}]".formatted(title),
                fixed + ",'columns':[{'title':'%s','name':'%s'}]".formatted(title, name))) {
            JsonObject report = preview(kind, table, mapping);
            assertThat(report.get("title_row").getAsInt()).as(mapping).isEqualTo(row);
            assertThat(report.get("columns").toString()).startsWith("[{\"title\":\"" + title + "\"");
        }
    }

    @Test
    void desksWithTitlesOfTheirOwnAreImportedWithAMapping() {
        String desks = "Floor,Desk ID,Type,Noise level\nFirst,101,Desk,Quiet\nFirst,102,Desk,Quiet";
        String mapping = """
                'fixed_values':{'branch':'Oak'},
                'columns':[{'title':'Floor','name':'area'},{'title':'Desk ID','name':'label'}]""";
        for (String heading : List.of("", "Library,Oak,Printed,today,by,me\n")) {
            assertThat(rows(preview("seats", heading + desks, mapping)))
                    .map(row -> row.split(";")[0])
                    .containsExactly("Oak, First, 101", "Oak, First, 102");
        }
    }

    @Test
    void mappedKeyColumnFindsItsRowBelowAHeadingWithMoreKnownWords() {
        String table = "Name,Ann,Email,a@uni.example,Group,Staff\nWho,Name,Subject\nn1,Ben,Law";
        assertThat(rows(preview("users", table, "'columns':[{'title':'Who','name':'student_id'}]")))
                .containsExactly("n1; student_id: n1, name: Ben, blocked: no");
    }

    @Test
    void statusThatIsMappedToYesOrNoIsNotInvertedAgain() {
        String mapping = """
                'columns':[{'title':'Suspended','name':'status'}],
                'words':[{'column':'status','word':'Y','meaning':'no'},
                         {'column':'status','word':'N','meaning':'yes'}]""";
        assertThat(rows(preview("users", "ID,Suspended\nn1,Y\nn2,N", mapping)))
                .map(row -> row.endsWith("blocked: yes"))
                .containsExactly(true, false);
    }

    @Test
    void chosenTitleRowAppliesButNotToItsSkippedRows() {
        String table = "id,name,group\n\nid,name,blocked\nn1,Ann,no\nn2,Ben,perhaps";
        assertThat(preview("users", table, "").get("title_row_choices").toString())
                .startsWith("[{\"row\":1,\"text\":\"id, name, group\"},{\"row\":3,");
        JsonObject report =
                preview("users", table, "'title_row':3,'skip_invalid_rows':true,'skipped_rows_format':'CSV'");
        assertThat(rows(report)).containsExactly("n1; student_id: n1, name: Ann, blocked: no");
        String skipped = new String(
                Base64.getDecoder().decode(report.get("skipped_rows_file").getAsString()), StandardCharsets.UTF_8);
        assertThat(rows(preview("users", skipped.replace("perhaps", "yes"), "'title_row':3")))
                .singleElement()
                .asString()
                .startsWith("n2;");
        assertThat(problems(preview("users", table, "'title_row':2"))).contains("row 2 can't have the titles");
        assertThat(problems(preview("users", table, "'title_row':4"))).contains("row 4 is read as the titles");
    }

    @ParameterizedTest
    @CsvSource({
        "Active,true,false",
        "Active,TRUE,False",
        "Active,1,0",
        "Active,t,f",
        "Active,yes,no",
        "Aktiv,WAHR,FALSCH",
        "user_active,true,false",
        "Inactive,false,true"
    })
    void statusCanBeTrueOrFalse(String title, String open, String blocked) {
        String table = "User name,%s,Patron group\nn1,%s,graduate\nn2,%s,graduate".formatted(title, open, blocked);
        assertThat(rows(preview("users", table, "'columns':[{'title':'%s','name':'status'}]".formatted(title))))
                .map(row -> row.endsWith("blocked: yes"))
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            User name,Active,Expiration date,personal.email       | true,2020-10-07 04:00:00.000Z      | 3
            username,active,expirationDate,personal.email         | true,2020-10-07T23:59:59.000+00:00 | 3
            Primary Identifier,Status,Expiry Date,Preferred Email | Active,10/27/2020 12:00:00 AM      | 2
            """)
    void columnsOfFolioAndAlmaAreProposedButNotRead(String titles, String cells, int proposalCount) {
        String table = titles + "\nn1," + cells + ",n1@uni.example";
        JsonObject report = preview("users", table, "");
        assertThat(rows(report).getFirst()).contains("blocked: no").doesNotContain("@");
        assertThat(report.getAsJsonArray("proposed_columns")).hasSize(proposalCount);

        JsonObject accepted = preview("users", table, "'columns':" + report.get("proposed_columns"));
        assertThat(rows(accepted).getFirst()).contains("blocked: yes", "n1@uni.example");
        assertThat(accepted.getAsJsonArray("proposed_columns")).isEmpty();
        assertThat(preview("users", table, "'columns':[{'title':'%s'}]".formatted(titles.split(",")[2]))
                        .getAsJsonArray("proposed_columns"))
                .hasSize(proposalCount - 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users        | id,dateexpiry               | n1,03/04/2020                          | blocked: yes
            seats        | branch,area,label,closed_from,closed_until | Oak,A,1,03/04/2099 8:00,05/04/2099 | 2099-04-03
            loans        | branch,area,label,id,first_day,last_day | Oak,A,L,alind,03/04/2020,05/04/2020 | ''
            bookingRules | rule,value,first_day,last_day | minutes_max,60,03/04/2099,05/04/2099 | 2099-04-03
            openingHours | branch,date,opens           | Oak,03/04/2099,closed                  | 2099-04-03
            reservations | label,start,end             | Room 201,03/04/2025 09:00,11:00        | 2025-04-03
            """)
    void anyColumnOfTheFileCanShowTheOrderOfDayAndMonth(String kind, String titles, String cells, String result) {
        String ignored = kind.equals("bookingRules") ? "'columns':[{'title':'Updated'},{'title':'Seen'}]" : "";
        JsonObject report = preview(kind, titles + ",Updated\n" + cells + ",24/12/2024 10:15", ignored);
        assertThat(String.join("", rows(report))).contains(result);
        for (String others : List.of("12/11/2024,", "24/12/2024,12/24/2024", "24-12-24,39/12/2024")) {
            assertThat(problems(preview(kind, titles + ",Updated,Seen\n" + cells + "," + others, ignored)))
                    .contains("03/04/");
        }
    }

    @Test
    void ownColumnsAndWeekdaysDecideTheOrderOfDayAndMonthFirst() {
        assertThat(rows(preview(
                                "reservations",
                                "label,start,end,created,Note\nRoom 201,03/04/2025 09:00,11:00,02/28/2025,24/12/2024",
                                ""))
                        .getFirst())
                .contains("2025-03-04");
        assertThat(rows(preview("openingHours", "branch,date,weekday,opens\nOak,03/04/2099,Friday,closed", ""))
                        .getFirst())
                .contains("2099-04-03");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Friday,Saturday,Sunday                                      | 24 hrs,Closed,1-5pm
            Fri open,Fri close,Sat open,Sat close,Sun open,Sun close    | 00:00,24:00,Closed,Closed,1:00 PM,5:00 PM
            Friday_Opening_Time,Friday_Closing_Time,SundayOpen,SundayClose | 24 hours,,13:00,17:00
            Fr von,Fr bis,Sa von,Sa bis,So von,So bis                   | 24h,24h,,,13,17 Uhr
            Opens (Fri),Opens (Sun),Closes (Fri),Closes (Sun)           | 0:00,1pm,24:00,5pm
            周五开馆,周五闭馆,周日                                          | 0:00,24:00,13:00-17:00
            """)
    void gridHasOneOrTwoColumnsForEachWeekday(String titles, String cells) {
        assertThat(rows(preview("openingHours", "Library," + titles + "\nOak," + cells, ""))
                        .getFirst())
                .contains("Fri 00:00-24:00, Sat closed, Sun 13:00-17:00");
    }

    @Test
    void unclearPairsOfColumnsAreRefusedOrMapped() {
        String titles = "Library,Mo-Fr open,Mo-Fr close,Weekend open,Weekend close";
        assertThat(problems(preview("openingHours", titles + "\nOak,9:00,5:00,,", "")))
                .contains("morning or afternoon");
        assertThat(problems(preview("openingHours", titles + "\nOak,9:00,,,", "")))
                .contains("has no end");
        assertThat(problems(preview("openingHours", titles + ",Reopens\nOak,9:00,12:00,,,14:00", "")))
                .contains("'Reopens' may hold");
        assertThat(rows(preview(
                                "openingHours",
                                "Library,Début,Fin,Mardi\nOak,9h,17h30,closed",
                                "'columns':[{'title':'Début','name':'monday'},{'title':'Fin','name':'monday'},"
                                        + "{'title':'Mardi','name':'tuesday'}]"))
                        .getFirst())
                .contains("Mon 09:00-17:30");
        assertThat(rows(preview("openingHours", "Library,Mo-Fr,Weekend,Book drop\nOak,8-20,closed,24 hrs", "")))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "MAR 12,true",
        "DEC-01,true",
        "12 SEP,true",
        "Mar 12,true",
        "Mar-12,false",
        "12-Mar,false",
        "Mrz 12,false"
    })
    void labelIsRefusedOnlyIfASpreadsheetWritesDatesSo(String label, boolean isAccepted) {
        assertThat(problems(preview("seats", "branch,area,label\nOak,Hall," + label, ""))
                        .contains("into a date"))
                .isNotEqualTo(isAccepted);
    }

    @Test
    void peopleOfOtherProductsAreRecognised() {
        assertThat(List.of(
                        "Name,Username,Organization,Position,Last Login,Status,Timezone\nCleo,cm,,,,Pending,UTC",
                        "Name,Username,Rights\nCleo,cm,admin",
                        "User,Name,Role,Login means\ncm,Cleo,User,Password",
                        "User,Name,Role,Login means,Student ID\nother,Cleo,User,Password,cm"))
                .allSatisfy(table -> assertThat(rows(preview("users", table, "")))
                        .containsExactly("cm; student_id: cm, name: Cleo, blocked: no"));
    }
}
