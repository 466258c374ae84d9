package dlsms.http;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Set;

/**
 * One record of each kind in a branch, all of one student, and requests that refer to them.
 *
 * @param marker a string in the student's name and ID, and in the reason that staff gave
 * @param fields sample values by field name
 */
record BranchRecords(String branch, String marker, JsonObject fields) {

    /** The fields with which a request refers to something in a branch. */
    static final Set<String> BRANCH_FIELDS = Set.of(
            "branch",
            "seat_id",
            "reservation_id",
            "entry_id",
            "waitlist_id",
            "place_id",
            "loan_id",
            "allocation_id",
            "booking_rules",
            "terms",
            "reservations");

    static BranchRecords create(WebNode node, String branch, String marker) {
        JsonCalls staff = JsonCalls.staff(node);
        String place = "/v1/branches/" + branch;
        JsonCalls student = JsonCalls.student(node, marker);
        int user = student.id();
        int seat = staff.ok("POST " + place + "/seats", "{'area':'Rooms'}")
                .get("id")
                .getAsInt();
        staff.ok("POST /v1/bookingRules:set", "{'branch':'%s','approval_hours':48}".formatted(branch));
        Instant start = node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(58, ChronoUnit.HOURS);
        String times = "'start_time':'%s','end_time':'%s'".formatted(start, start.plusSeconds(3_600));
        int reservation = student.ok("POST /v1/reservations", "{'seat_id':%d,%s}".formatted(seat, times))
                .get("id")
                .getAsInt();
        staff.ok(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':%d,'reason':'%s','start_time':'%s','end_time':'%s'}"
                        .formatted(user, seat, marker, start.plusSeconds(3_600), start.plusSeconds(7_200)));
        int entry = student.ok("POST /v1/waitlist", "{'seat_id':%d}".formatted(seat))
                .get("id")
                .getAsInt();
        staff.ok("POST " + place + "/loanPlaces", "{'kind':'LOCKER','area':'Cellar','labels':'1-2'}");
        int locker = staff.get(place + "/loanPlaces")
                .getAsJsonArray("places")
                .get(0)
                .getAsJsonObject()
                .get("id")
                .getAsInt();
        String days = "'first_day':'%s','last_day':'%s'".formatted(day(start, 10), day(start, 40));
        int loan = staff.ok("POST /v1/loans", "{'place_id':%d,'user':'%d',%s}".formatted(locker, user, days))
                .get("id")
                .getAsInt();
        String source = "{'name':'%s','url':'https://example.org','time':'%s'}";
        String terms = "{'title':'Lockers','branch':'%s',%s,'apply_until_time':'%s','number':%s,'substitute':%s}"
                .formatted(
                        branch,
                        days,
                        start,
                        source.formatted("Lotto", start.plus(1, ChronoUnit.DAYS)),
                        source.formatted("Pools", start.plus(3, ChronoUnit.DAYS)));
        int allocation = staff.ok("POST /v1/allocations", "{'terms':%s,'place_ids':[%d]}".formatted(terms, locker + 1))
                .get("id")
                .getAsInt();
        String fields = """
                {'branch':'%s','area':'Rooms','user':'student:%s','user_id':%d,'seat_id':%d,'reservation_id':%d,
                'entry_id':%d,'waitlist_id':%6$d,'place_id':%d,'loan_id':%d,'allocation_id':%d,'terms':%s,
                'booking_rules':{'branch':'%1$s'},'reservations':[{'seat_id':%4$d,%s}],%11$s,%s,
                'accept':true,'approve':true,'out_of_order':true}""".formatted(
                        branch, marker, user, seat, reservation, entry, locker, loan, allocation, terms, times, days);
        return new BranchRecords(branch, marker, JsonParser.parseString(fields).getAsJsonObject());
    }

    private static LocalDate day(Instant start, int later) {
        return LocalDate.ofInstant(start, ZoneOffset.UTC).plusDays(later);
    }

    /** Returns a request in which every field that has a sample refers to these records. */
    JsonObject request(Endpoint endpoint) {
        var request = new JsonObject();
        for (FieldDescriptor field : endpoint.method().getInputType().getFields()) {
            // The original system's routes always act for the caller.
            boolean isIgnored =
                    field.getName().equals("user_id") && endpoint.route().isPresent();
            if (fields.has(field.getName()) && !isIgnored) {
                request.add(field.getName(), fields.get(field.getName()));
            }
        }
        return request;
    }
}
