package dlsms.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.AddStaffRequest;
import dlsms.wire.library.AddToWaitlistRequest;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CheckInRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.library.RegisterRequest;
import dlsms.wire.library.SetRetentionRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;

/**
 * Fills a library with everything that a release of the given level knows. Each day begins at 10:00 UTC, and nothing
 * expires in the hour after that.
 */
final class LibraryContent {

    static final String PASSWORD = "walnut lantern quietly";

    // The ids of the first accounts and seats.
    static final int ADA = 1;
    static final int BEN = 2;
    static final int CHEN = 3;
    static final int DANA = 4;
    static final int LIBRARIAN = 5;
    static final int DESKS = 8;

    private static final int ANNEXE_SEATS = 9;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String PICTURE =
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"400\" height=\"300\"><circle r=\"90\"/></svg>";

    private final LibraryNode node;
    private final int level;
    private final Map<String, String> issued;
    private final LocalDate today;

    /** @param issued receives the keys, secrets and ids that the release gives out */
    LibraryContent(LibraryNode node, int level, Map<String, String> issued) {
        this.node = node;
        this.level = level;
        this.issued = issued;
        this.today = LocalDate.ofInstant(node.now().plus(Duration.ofHours(1)), ZoneOffset.UTC);
    }

    /** Adds the first accounts and seats. */
    void found() {
        List<String> names = List.of("Ada Lovelace", "Ben Müller", "陈静", "Dana O’Neil");
        for (int user = ADA; user <= DANA; user++) {
            addUser("S" + user, names.get(user - 1));
        }
        var staff = AddStaffRequest.newBuilder().setStudentId("L1").setName("Librarian");
        node.operator().operator().addStaff(staff.setPassword(PASSWORD).build());
        for (int seat = 1; seat <= DESKS; seat++) {
            var request = AddSeatRequest.newBuilder().setBranch("Main").setArea("Hall");
            request.setHasPower(seat % 2 == 0).setHasMonitor(seat % 3 == 0).setMaintenance(seat == DESKS);
            node.operator().operator().addSeat(request.build());
        }
        node.operator()
                .operator()
                .setRetention(SetRetentionRequest.newBuilder().setDays(900).build());
    }

    /** Adds reservations that are still ahead on the last day. From level 1, one of them has moved to another seat. */
    void reserveAhead() {
        reserve(ADA, 1, 20, 10, 12);
        int moved = reserve(ADA, 1, 20, 14, 16);
        if (level >= 1) {
            node.call("POST /v1/reservations/" + moved + ":move", "{'seat_id':2}");
            issued.putIfAbsent("calendar", text(node.call("GET /v1/users/" + ADA + "/calendarAddress", ""), "path"));
        }
    }

    /** Returns the UIDs of the reservations ahead in Ada's calendar feed. */
    List<String> calendarUids() {
        if (level == 0) {
            return List.of();
        }
        byte[] feed = node.send("", "GET " + issued.get("calendar"), "").body();
        return new String(feed, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("UID:"))
                .toList();
    }

    void addFirstDay() {
        if (level >= 1) {
            addPlaces();
            addAccounts();
        }
        // The last day's closure cancels these two. Nobody has an address yet, so no confirmation is left to expire.
        reserve(CHEN, 7, 9, 10, 11);
        reserve(DANA, 7, 9, 11, 12);
        checkIn(reserve(BEN, 1, 0, 10, 12));
        reserve(CHEN, 2, 0, 11, 13); // ends while the node is stopped
        // The 15 minutes for this check-in are almost over.
        reserve(DANA, 5, node.now().minusSeconds(15 * 60 - 2), at(0, 11));
        awaitReservation(DANA, "NO_SHOW");
        cancel(reserve(DANA, 3, 0, 14, 15));
        if (level >= 2) {
            addRoom();
            addTotals();
            addLoans();
            addAllocation();
        }
        if (level >= 3) {
            node.call("POST /v1/bookingRules:set", "{'branch':'Main','area':'Rooms','room_question':'Which course?'}");
            node.call(
                    "POST /v1/reservations",
                    "{'user':'%d','seat_id':%s,%s,'people':3,'room_answer':'Algebra'}",
                    DANA,
                    issued.get("room"),
                    period(0, 16, 17));
            addDraw();
        }
        if (level >= 7) {
            addAnnexe();
            addUnmetRequests();
        }
    }

    void addLastDay() {
        awaitReservation(BEN, "COMPLETED");
        if (level >= 2) {
            addReceivers();
        }
        addOpenReservations();
        var login = LoginRequest.newBuilder().setStudentId("S" + ADA).setPassword(PASSWORD);
        issued.put("session", node.operator().accounts().login(login.build()).getToken());
        if (level >= 1) {
            addLevelOne();
        }
        if (level >= 2) {
            addLevelTwo();
        }
        if (level >= 3) {
            addLevelThree();
        }
        if (level >= 4) {
            addLevelFour();
        }
        if (level >= 5) {
            addLevelFive();
        }
        if (level >= 6) {
            node.call("POST /v1/publicNotices:set", "{'branch':'Main','text':'Lift broken','end_time':'%s'}", at(9, 0));
        }
        if (level >= 7) {
            addLevelSeven();
        }
    }

    private void addPlaces() {
        node.call("PATCH /v1/branches/Main", "{'name':'Main Library','contact':'Desk, ground floor'}");
        node.call(
                "PATCH /v1/branches/Main/areas/Hall",
                "{'name':'Great Hall','floor':'2','plan':{'shapes':[{'kind':'TABLE','x':1,'y':2,'width':3,"
                        + "'height':4}]}}");
        node.call("PATCH /v1/seats/1", "{'label':'A1','window':true,'quiet':true,'position':{'x':2,'y':3}}");
        node.call(
                "POST /v1/openingHours:set",
                "{'branch':'Main','time_zone':'Europe/Berlin','week':[{'days':['MONDAY','TUESDAY','WEDNESDAY',"
                        + "'THURSDAY','FRIDAY','SATURDAY','SUNDAY'],'opens':'08:00','closes':'22:00'}],"
                        + "'special_days':[{'date':'%s','reason':'Inventory'}]}",
                today.plusDays(40));
        node.call(
                "POST /v1/bookingRules:set",
                "{'branch':'Main','minutes_max':480,'away_minutes':90,'offer_minutes':120,'no_shows_max':3,"
                        + "'no_show_days':30,'pause_days':7}");
        node.call("POST /v1/bookingRules:set", "{'branch':'Main','group':'doctoral','minutes_max':600}");
    }

    private void addAccounts() {
        node.call("PATCH /v1/users/" + BEN, "{'group':'doctoral','card':'CARD-2'}");
        node.call("PATCH /v1/users/" + addUser("blocked"), "{'blocked':true,'reason':'Unpaid fees'}");
        node.call("PATCH /v1/users/" + addUser("branch-staff"), "{'staff_of':{'branches':['Main']}}");
        int erased = addUser("erased");
        cancel(reserve(erased, 4, 0, 14, 15));
        node.call("POST /v1/users/" + erased + ":erase", "{'reason':'On request'}");
    }

    private void addRoom() {
        JsonObject room = node.call(
                "POST /v1/branches/Main/seats",
                "{'area':'Rooms','label':'R1','features':['group_room'],'people':6,'note':'Key at the desk'}");
        issued.put("room", text(room, "id"));
    }

    /** Imports a reservation that is so old that only its anonymous totals are kept. */
    private void addTotals() {
        String table = "student_id,branch,area,label,start,end,status\nS2,Main,Hall,A1,%s,%s,completed\n"
                .formatted(at(-70, 10), at(-70, 12));
        node.call("POST /v1/reservations:import", "{'file':'%s'}", base64(table));
        node.call("PATCH /v1/settings", "{'retention_days':900,'keep_names_days':60}");
    }

    private void addLoans() {
        node.call("POST /v1/branches/Main/loanPlaces", "{'kind':'LOCKER','area':'Lockers','labels':'L1-L3'}");
        JsonObject loan = node.call(
                "POST /v1/loans",
                "{'place_id':1,'user':'%d','first_day':'%s','last_day':'%s'}",
                BEN,
                today,
                today.plusDays(60));
        node.call("POST /v1/loans/" + text(loan, "id") + ":handOver", "{'key':'K1'}");
        node.call("POST /v1/loanPlaces/2:setOutOfOrder", "{'out_of_order':true,'reason':'Lock broken'}");
    }

    private void addAllocation() {
        String number = "{'name':'Lottery','url':'https://lottery.example.org/','time':'%s'}";
        node.call(
                "POST /v1/allocations",
                "{'place_ids':[3],'terms':{'title':'Lockers','branch':'Main','first_day':'%s','last_day':'%s',"
                        + "'apply_until_time':'%s','unconfirmed_accounts':true,'number':%s,'substitute':%s}}",
                today.plusDays(30),
                today.plusDays(150),
                at(10, 12),
                number.formatted(at(12, 12)),
                number.formatted(at(16, 12)));
        node.callWith(signIn("S" + CHEN), "POST /v1/allocations/1:apply", "{'wishes':[3],'any_other':true}");
    }

    /** Lets two users enter a draw for one seat. It takes place before the last day. */
    private void addDraw() {
        issued.put("drawn-seat", text(node.call("POST /v1/branches/Main/seats", "{'area':'Drawn'}"), "id"));
        node.call("POST /v1/bookingRules:set", "{'branch':'Main','area':'Drawn','daily_draw':true,'ahead_days_max':1}");
        enterDraw(BEN, 4);
        enterDraw(CHEN, 4);
    }

    private void enterDraw(int user, int days) {
        node.call(
                "POST /v1/drawEntries",
                "{'user':'%d',%s,'preferences':[{'seat_id':%s}]}",
                user,
                period(days, 17, 18),
                issued.get("drawn-seat"));
    }

    /** Adds an area for the records of level 7, and a round that counts in the first day's report. */
    private void addAnnexe() {
        for (int number = 1; number <= ANNEXE_SEATS; number++) {
            JsonObject seat = node.call("POST /v1/branches/Main/seats", "{'area':'Annexe','label':'N%d'}", number);
            issued.put("annexe-" + number, text(seat, "id"));
        }
        node.call("PATCH /v1/seats/" + annexeSeat(1), "{'window':true}");
        int absent = checkIn(reserve(addUser("absent"), annexeSeat(1), 0, 10, 12));
        finishRound(absent);
    }

    /** Adds two waitlist entries that end without a seat before the last day: for a period, and for a moment. */
    private void addUnmetRequests() {
        int seat = annexeSeat(2);
        reserve(addUser("holder"), seat, 2, 18, 20);
        String entry = "{'user':'%d','seat_id':%d,'desired_time':'%s'%s}";
        String end = ",'desired_end_time':'%s'".formatted(at(2, 20));
        node.call("POST /v1/waitlist", entry, addUser("waits-for-period"), seat, at(2, 18), end);
        node.call("POST /v1/waitlist", entry, addUser("waits-for-moment"), seat, at(2, 18), "");
    }

    private void addReceivers() {
        String url = issued.get("receiver");
        String token = level >= 3 ? ",'token':'receiver-token'" : "";
        JsonObject webhook = node.call("POST /v1/webhooks", "{'name':'sms','url':'%s/sms'%s}", url, token);
        issued.put("webhook-secret", text(webhook, "secret"));
        node.call("PATCH /v1/users/" + CHEN, "{'email':'chen@example.org','language':'zh'}");
        node.call("PATCH /v1/users/" + DANA, "{'email':'dana@example.org'}");
        byte[] publicKey = ECNamedCurveTable.getByName("P-256").getG().getEncoded(false);
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        node.callWith(
                signIn("S" + DANA),
                "POST /v1/users/" + DANA + "/pushSubscriptions",
                "{'endpoint':'%s/push','p256dh':'%s','auth':'%s'}",
                url,
                encoder.encodeToString(publicKey),
                encoder.encodeToString(new byte[16]));
    }

    /** Adds a stay, a reservation that somebody waits for, and a cancelled one whose seat is offered. */
    private void addOpenReservations() {
        issued.put("stay", "" + checkIn(reserve(ADA, 1, 0, 10, 14)));
        reserve(BEN, 2, 2, 10, 12);
        joinWaitlist(CHEN, 2, 2);
        int cancelled = reserve(BEN, 3, 3, 10, 12);
        joinWaitlist(DANA, 3, 3);
        cancel(cancelled);
    }

    private void addLevelOne() {
        node.call("POST /v1/reservations/" + issued.get("stay") + ":move", "{'seat_id':4}");
        JsonObject walkIn = node.call("POST /v1/seats/5:sitDown", "{'user':'%d','end_time':'%s'}", BEN, at(0, 14));
        node.call("POST /v1/reservations/" + text(walkIn, "id") + ":stepAway", "{}");
        node.call(
                "POST /v1/reservations:batchCreate",
                "{'user':'%d','reservations':[{'seat_id':6,%s}],'weeks':2}",
                ADA,
                period(5, 10, 11));
        // The closure affects two people, which from level 2 is an announcement.
        node.call(
                "PATCH /v1/seats/7",
                "{'closing':{%s,'reason':'Painting'},'cancel_reservations':true,'reason':'Painting'}",
                period(6, 9, 15));
        issued.put("api-key", text(node.call("POST /v1/apiKeys", "{'name':'app','role':'STAFF','days':90}"), "token"));
        issued.put("code", text(node.call("POST /v1/users/" + addUser("with-code") + ":createCode", "{}"), "code"));
        addUser("signed-out");
        issued.put("ended-session", signIn("signed-out"));
        // The tokens of early releases survive a sign-out in the same second.
        await("the session has ended").atMost(TIMEOUT).until(() -> {
            node.call("POST /v1/users/student:signed-out:signOut", "{}");
            return node.sessionStatus(issued.get("ended-session")) == 401;
        });
    }

    private void addLevelTwo() {
        node.call("PATCH /v1/library", "{'name':'University Library','colour':'#224488'}");
        node.call("PATCH /v1/accountEnds", "{'unused_months':24}");
        node.call("POST /v1/users:end", "{'user_ids':[%d],'days':30}", addUser("leaving"));
        node.call(
                "PATCH /v1/users/" + CHEN + "/messageSettings",
                "{'language':'zh','choices':[{'topic':'REMINDERS','mail':true}]}");
        JsonObject meeting = node.call(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':%s,%s,'people':3,'guests':['S%d','S%d']%s}",
                ADA,
                issued.get("room"),
                period(4, 10, 12),
                BEN,
                CHEN,
                level >= 3 ? ",'room_answer':'Geometry'" : "");
        node.call("POST /v1/reservations/" + text(meeting, "id") + ":answer", "{'user':'%d','accept':true}", BEN);
        issued.put("screen-key", text(addDevice("SCREEN", "'area':'Hall'"), "key"));
        issued.put("gate-key", text(addDevice("GATE", "'area':''"), "key"));
    }

    private void addLevelThree() {
        enterDraw(DANA, 4);
        node.call("PATCH /v1/seats/7", "{'closing':{%s,'reason':'New lamp'}}", period(12, 9, 15));
        node.call("PATCH /v1/users/" + addUser("desk"), "{'staff_of':{'all_branches':true,'role':'DESK'}}");
        node.call("PATCH /v1/texts/en", "{'texts':{'widget:closed':'shut today'}}");
        String room = "'seat_id':" + issued.get("room");
        issued.put("door-key", text(addDevice("DOOR", room), "key"));
        issued.put("room-calendar", text(addDevice("CALENDAR_WITH_NAMES", room), "calendar_path"));
        node.call("POST /v1/terms:set", "{'text':'Be quiet.'}");
        node.callWith(issued.get("session"), "POST /v1/terms:accept", "{'version':1}");
    }

    private void addLevelFour() {
        String picture = "{'content':'%s','descriptions':{'en':'The hall'}}".formatted(base64(PICTURE));
        node.call("POST /v1/branches/Main/areas/Hall/picture", picture);
        addUser("two-factors");
        String account = "'student_id':'two-factors','password':'%s'".formatted(PASSWORD);
        JsonObject setup = node.callWith("", "POST /v1/sessions:beginSecondFactor", "{%s}", account);
        issued.put("authenticator-secret", text(setup, "secret"));
        node.callWith(
                "",
                "POST /v1/sessions",
                "{%s,'second_factor_setup_id':'%s','second_factor_code':'%s'}",
                account,
                text(setup, "setup_id"),
                node.authenticatorCode(text(setup, "secret")));
    }

    private void addLevelFive() {
        node.call(
                "POST /v1/messageDefaults:set",
                "{'choices':[{'topic':'RESERVATIONS','mail':true}],'early_reminder_hours':6}");
        node.call("POST /v1/bookingRules:set", "{'open_minutes_max':6000,'turnover_minutes':15}");
        node.call("POST /v1/seatFeatures/own_dock", "{'name':'Docking station','names':{'de':'Dockingstation'}}");
        node.call("PATCH /v1/seats/1", "{'own_features':{'own_dock':true}}");
        node.call("PATCH /v1/branches/Main", "{'public_room_times':true}");
    }

    private void addLevelSeven() {
        // These stays end while the other records are added.
        List<Integer> absentUsers = List.of(addUser("cleared"), addUser("not-cleared"));
        Instant end = node.now().plusSeconds(45);
        finishRound(
                checkIn(reserve(absentUsers.getFirst(), annexeSeat(3), at(0, 10), end)),
                checkIn(reserve(absentUsers.getLast(), annexeSeat(4), at(0, 10), end)));

        addGroupsAndBlocks();
        addOwnedKey();
        addReservationDetails();
        addLoanDetails();
        node.call("PATCH /v1/settings?update_mask=keepNamesDays", "{}"); // keeps names forever
        changeAnnexe();

        absentUsers.forEach(user -> awaitReservation(user, "COMPLETED"));
        node.call("POST /v1/seats/" + annexeSeat(3) + ":clear", "{}");
    }

    private void finishRound(int... emptyReservations) {
        Instant now = node.now();
        String emptySeats = IntStream.of(emptyReservations)
                .mapToObj(id -> "{'reservation_id':%d,'seen_time':'%s'}".formatted(id, now))
                .collect(Collectors.joining(","));
        node.call(
                "POST /v1/branches/Main/rounds",
                "{'area':'Annexe','start_time':'%s','seat_count':%d,'checked_in_count':3,'unreserved_count':2,"
                        + "'empty_seats':[%s]}",
                now,
                ANNEXE_SEATS,
                emptySeats);
    }

    private void addGroupsAndBlocks() {
        node.call("PATCH /v1/users/" + BEN, "{'groups':['law','doctoral']}"); // his former group is doctoral
        node.call(
                "PATCH /v1/users/" + addUser("blocked-until"),
                "{'blocked':true,'reason':'Noise','blocked_until_time':'%s'}",
                at(14, 0));
        importUsers(node, """
                student_id,name,group,status,valid_until,blocked_until
                imported,Imported,physics,active,%s,
                withdrawn,Withdrawn,physics,withdrawn,,
                barred,Barred,physics,active,,%s
                """.formatted(today.plusDays(100), today.plusDays(10)));
        node.call("PATCH /v1/users/student:imported", "{'groups':['physics','tutors']}");
        String registration = "{'student_id':'self-registered','name':'Registered','password':'%s'}";
        node.callWith("", "POST /v1/users:register", registration, PASSWORD);
    }

    static JsonObject importUsers(LibraryNode node, String table) {
        JsonObject report = node.call("POST /v1/users:import", "{'file':'%s'}", base64(table));
        assertThat(report.get("done").getAsBoolean()).as("%s", report).isTrue();
        return report;
    }

    private void addOwnedKey() {
        node.call("POST /v1/apiKeys", "{'name':'adopted','role':'STAFF','days':90}");
        node.call("POST /v1/users", "{'student_id':'key-owner','name':'Owner','password':'%s'}", PASSWORD);
        String session = text(node.signInWithNewApp("key-owner", PASSWORD), "token");
        node.callWith(session, "POST /v1/users/student:api:adopted:adoptKeys", "{}");
    }

    private void addReservationDetails() {
        // Dana has an address, so she is emailed the calendar entry.
        node.call(
                "POST /v1/reservations:any",
                "{'user':'%d',%s,'reason':'Exam','preferences':[{'branch':'Main','area':'Annexe',"
                        + "'features':['window']}]}",
                DANA,
                period(8, 10, 12));
        int moved = reserve(addUser("moves"), annexeSeat(1), 9, 10, 12);
        node.callWith(signIn("moves"), "POST /v1/reservations/" + moved + ":move", "{'seat_id':%d}", annexeSeat(2));

        issued.put("broken-seat", "" + annexeSeat(5));
        int reported = checkIn(reserve(addUser("reports"), annexeSeat(5), 0, 10, 14));
        node.callWith(
                signIn("reports"),
                "POST /v1/reservations/" + reported + ":reportProblem",
                "{'kind':'BROKEN','description':'The chair wobbles'}");
    }

    private void addLoanDetails() {
        int desk = addLoanPlace("{'kind':'SEAT','seat_ids':[%d]}".formatted(annexeSeat(6)));
        JsonObject loan = node.call(
                "POST /v1/loans",
                "{'place_id':%d,'user':'%d','first_day':'%s','last_day':'%s'}",
                desk,
                addUser("borrower"),
                today,
                today.plusDays(60));
        node.callWith(signIn("borrower"), "POST /v1/loans/" + text(loan, "id") + ":recordUse", "{}");
        int deleted = addLoanPlace("{'kind':'LOCKER','area':'Lockers','labels':'L4'}");
        node.call("DELETE /v1/loanPlaces/" + deleted, "");
        issued.put("deleted-place", "" + deleted);
    }

    private int addLoanPlace(String body) {
        node.call("POST /v1/branches/Main/loanPlaces", body);
        return node.call("GET /v1/branches/Main/loanPlaces", "").getAsJsonArray("places").asList().stream()
                .mapToInt(place -> place.getAsJsonObject().get("id").getAsInt())
                .max()
                .orElseThrow();
    }

    /** Changes what the reports of the past days depend on. */
    private void changeAnnexe() {
        String closure = "{'closed':true,'reason':'Leak','closing':{'start_time':'%s'}}";
        node.call("PATCH /v1/seats/" + annexeSeat(7), closure, at(1, 0));
        node.call("PATCH /v1/seats/" + annexeSeat(8), "{'retired':true}");
        node.call("POST /v1/branches/Main/seats", "{'area':'Annexe','label':'New'}");
        node.call(
                "POST /v1/openingHours:set",
                "{'branch':'Main','area':'Annexe','week':[{'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY',"
                        + "'FRIDAY','SATURDAY','SUNDAY'],'opens':'09:00','closes':'18:00'}]}");
    }

    private int annexeSeat(int number) {
        return Integer.parseInt(issued.get("annexe-" + number));
    }

    private int addUser(String studentId) {
        return addUser(studentId, studentId);
    }

    private int addUser(String studentId, String name) {
        var request = RegisterRequest.newBuilder().setStudentId(studentId).setName(name);
        return node.operator()
                .accounts()
                .register(request.setPassword(PASSWORD).build())
                .getUserId();
    }

    private JsonObject addDevice(String kind, String place) {
        String name = kind.toLowerCase(Locale.ROOT).replace('_', '-');
        return node.call("POST /v1/deviceKeys", "{'name':'%s','kind':'%s','branch':'Main',%s}", name, kind, place);
    }

    private String signIn(String studentId) {
        String body = "{'student_id':'%s','password':'%s'}";
        return text(node.callWith("", "POST /v1/sessions", body, studentId, PASSWORD), "token");
    }

    private int reserve(int user, int seat, int days, int fromHour, int untilHour) {
        return reserve(user, seat, at(days, fromHour), at(days, untilHour));
    }

    private int reserve(int user, int seat, Instant start, Instant end) {
        var request = CreateReservationRequest.newBuilder()
                .setUserId(user)
                .setSeatId(seat)
                .setStartTime(start.toString())
                .setEndTime(end.toString())
                .setRequestId(UUID.randomUUID().toString());
        return node.operator()
                .reservations()
                .createReservation(request.build())
                .getReservation()
                .getId();
    }

    private void awaitReservation(int user, String status) {
        var request = GetUserReservationsRequest.newBuilder().setUserId(user).setStatus(status);
        await("a reservation is " + status)
                .atMost(TIMEOUT)
                .until(
                        () -> node.operator().reservations().getUserReservations(request.build()),
                        answer -> answer.getCount() > 0);
    }

    private int checkIn(int reservation) {
        var request = CheckInRequest.newBuilder().setReservationId(reservation);
        node.operator().reservations().checkIn(request.build());
        return reservation;
    }

    private void cancel(int reservation) {
        var request = CancelReservationRequest.newBuilder().setReservationId(reservation);
        node.operator().reservations().cancelReservation(request.build());
    }

    private void joinWaitlist(int user, int seat, int days) {
        var request = AddToWaitlistRequest.newBuilder().setUserId(user).setSeatId(seat);
        request.setDesiredTime(at(days, 10).toString());
        node.operator().waitlist().addToWaitlist(request.build());
    }

    private String period(int days, int fromHour, int untilHour) {
        return "'start_time':'%s','end_time':'%s'".formatted(at(days, fromHour), at(days, untilHour));
    }

    private Instant at(int days, int hour) {
        return today.plusDays(days).atTime(hour, 0).toInstant(ZoneOffset.UTC);
    }

    private static String text(JsonObject answer, String field) {
        return answer.get(field).getAsString();
    }

    private static String base64(String content) {
        return Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8));
    }
}
