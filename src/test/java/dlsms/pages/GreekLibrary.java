package dlsms.pages;

import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;

/** A small library that uses most features. Its names are Greek, so that any Latin word on a page is the product's. */
final class GreekLibrary {

    static final ZoneId ZONE = ZoneId.of("Europe/Athens");
    static final String BRANCH = "Βιβλιοθήκη";
    static final String HALL = "Αναγνωστήριο";
    static final String ROOMS = "Αίθουσες";

    /** Has a seat to check in to, a series, a room, a waitlist entry, a locker and an application. */
    final JsonCalls host;

    /** Is checked in, and invited to the host's room. */
    final JsonCalls guest;

    final JsonCalls newcomer;
    final JsonCalls librarian;

    private final Instant now;

    GreekLibrary(WebNode node, Instant now) {
        this.now = now;
        host = register(node, "S1", "Ελένη Παπαδοπούλου");
        guest = register(node, "S2", "Νίκος Γεωργίου");
        newcomer = register(node, "S3", "Σοφία Νικολάου");
        int staff =
                JsonCalls.account(node, "L1", "{'name':'Μαρία','role':'STAFF'}").id();
        librarian = new JsonCalls(node, node.token(staff, Role.STAFF));
        addSeatsAndRules();
        addReservations();
        addLockers();
    }

    private static JsonCalls register(WebNode node, String id, String name) {
        String account = "{'student_id':'%s','name':'%s','password':'password123'}".formatted(id, name);
        return new JsonCalls(
                node,
                JsonCalls.staff(node)
                        .ok("POST /v1/users:register", account)
                        .get("token")
                        .getAsString());
    }

    private void addSeatsAndRules() {
        String seats = "POST /v1/branches/" + BRANCH + "/seats";
        for (int seat = 1; seat <= 6; seat++) {
            librarian.ok(
                    seats,
                    "{'area':'%s','label':'A%d','features':['power','window'],'position':{'x':%d,'y':500}}"
                            .formatted(HALL, seat, seat * 500));
        }
        librarian.ok(seats, "{'area':'%s','label':'Αίθουσα ομαδικής μελέτης 102'}".formatted(ROOMS));
        librarian.ok("PATCH /v1/seats/7", "{'group_room':true,'people':6}");
        librarian.ok("PATCH /v1/seats/1", "{'label':'Θέση μεταπτυχιακών 101'}");
        librarian.ok("PATCH /v1/seats/6", "{'closed':true}");
        librarian.ok("POST /v1/openingHours:set", """
                {'time_zone':'Europe/Athens','week':[{'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY'],
                 'opens':'08:00','closes':'22:00'}]}""");
        librarian.ok("POST /v1/bookingRules:set", "{'day_minutes_max':480,'away_minutes':30,'no_shows_max':3}");
        librarian.ok(
                "POST /v1/bookingRules:set",
                "{'branch':'%s','area':'%s','approval_hours':24,'room_question':'Ποιος είναι ο σκοπός;'}"
                        .formatted(BRANCH, ROOMS));
    }

    private void addReservations() {
        host.ok("POST /v1/reservations", "{'seat_id':1,%s}".formatted(twoHoursFrom(0)));
        guest.ok("POST /v1/seats/2:sitDown", "{'end_time':'%s'}".formatted(hours(3)));
        host.ok(
                "POST /v1/reservations",
                "{'seat_id':7,'people':3,'guests':['S2'],'room_answer':'Πρόβα παρουσίασης',%s}"
                        .formatted(twoHoursFrom(24)));
        host.ok(
                "POST /v1/reservations:batchCreate",
                "{'weeks':3,'reservations':[{'seat_id':3,%s}]}".formatted(twoHoursFrom(48)));
        librarian.ok("POST /v1/reservations/5:cancel", "{'reason':'Επισκευή'}");
        host.ok("POST /v1/waitlist", "{'seat_id':2,'desired_time':'%s'}".formatted(hours(2)));
    }

    private void addLockers() {
        LocalDate today = LocalDate.ofInstant(now, ZONE);
        librarian.ok(
                "POST /v1/branches/" + BRANCH + "/loanPlaces", "{'kind':'LOCKER','area':'Υπόγειο','labels':'1-4'}");
        librarian.ok(
                "POST /v1/loans",
                "{'place_id':1,'user':'student:S1','first_day':'%s','last_day':'%s'}"
                        .formatted(today, today.plusDays(20)));
        librarian.ok("POST /v1/allocations", """
                {'place_ids':[2,3],'terms':{'title':'Θυρίδες','branch':'%s','first_day':'%s','last_day':'%s',
                 'apply_until_time':'%s','unconfirmed_accounts':true,
                 'number':{'name':'Φάρος','url':'https://beacon.example.org/','time':'%s'},
                 'substitute':{'name':'Λόττο','url':'https://lotto.example.org/','count':6,'time':'%s'}}}""".formatted(
                        BRANCH, today.plusDays(30), today.plusDays(90), hours(24), hours(48), hours(96)));
        host.ok("POST /v1/allocations/1:apply", "{'wishes':[2]}");
    }

    String addScreenKey() {
        String screen = "{'name':'Οθόνη','kind':'SCREEN','branch':'%s','area':'%s'}".formatted(BRANCH, HALL);
        return librarian.ok("POST /v1/deviceKeys", screen).get("key").getAsString();
    }

    private String twoHoursFrom(int start) {
        return "'start_time':'%s','end_time':'%s'".formatted(hours(start), hours(start + 2));
    }

    Instant hours(int fromNow) {
        return now.plus(Duration.ofHours(fromNow));
    }
}
