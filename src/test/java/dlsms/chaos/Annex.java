package dlsms.chaos;

import dlsms.process.RealNode;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc;
import dlsms.wire.v1.CreateDeviceKeyRequest;
import dlsms.wire.v1.CreateSeatRequest;
import dlsms.wire.v1.CreateSessionRequest;
import dlsms.wire.v1.CreateUserRequest;
import dlsms.wire.v1.ListReservationsRequest;
import dlsms.wire.v1.PresenceServiceGrpc;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.UpdateUserRequest;
import dlsms.wire.v1.User;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A branch that only the {@link AnnexClients} use. Each check-in there needs a code or a gate, and its room needs a
 * confirmed guest and approval by staff.
 *
 * @param staff the token of a staff account
 */
record Annex(String staff, Keys keys, SeatUser codeUser, SeatUser cardHolder, SeatUser host, List<Account> guests) {

    private static final String BRANCH = "Chaos Annex";
    private static final String DESKS = "Desks";
    private static final String ROOMS = "Rooms";
    private static final String PASSWORD = "a password for the annex";

    /** A longer timeout for calls that hash a password, which is slow on a busy machine. */
    private static final Duration HASHING_TIMEOUT = Duration.ofSeconds(30);

    record Keys(String screen, String gate) {}

    /** A test account. Its student ID is also its card number. */
    record Account(String studentId, String token) {}

    /** A user and a seat that no other client reserves. */
    record SeatUser(Account account, int seat) {}

    /** Creates the seats, rules, accounts and keys. */
    static Annex open(RetryingCalls calls, String staff) {
        var typist = new SeatUser(createAccount(calls, staff, "typist"), createSeat(calls, staff, DESKS));
        var cardHolder = new SeatUser(createAccount(calls, staff, "card"), createSeat(calls, staff, DESKS));
        var host = new SeatUser(createAccount(calls, staff, "host"), createSeat(calls, staff, ROOMS));
        var everywhere =
                BookingRules.newBuilder().setBranch(BRANCH).setPresence("code").setAwayMinutes(30);
        var rooms = BookingRules.newBuilder()
                .setBranch(BRANCH)
                .setArea(ROOMS)
                .setConfirmationsMin(1)
                .setApprovalHours(1);
        for (BookingRules rules : List.of(everywhere.build(), rooms.build())) {
            calls.call(staff, BookingRulesServiceGrpc::newBlockingStub, stub -> stub.setBookingRules(rules));
        }
        var keys = new Keys(
                createKey(calls, staff, CreateDeviceKeyRequest.Kind.SCREEN),
                createKey(calls, staff, CreateDeviceKeyRequest.Kind.GATE));
        var guests = List.of(createAccount(calls, staff, "guest1"), createAccount(calls, staff, "guest2"));
        return new Annex(staff, keys, typist, cardHolder, host, guests);
    }

    private static Account createAccount(RetryingCalls calls, String staff, String name) {
        String id = "annex-" + name;
        var user = CreateUserRequest.newBuilder()
                .setStudentId(id)
                .setName(name)
                .setPassword(PASSWORD)
                .build();
        // A new account starts as staff, who need no proof of presence, so make it a student.
        var student = UpdateUserRequest.newBuilder()
                .setUser("student:" + id)
                .setRole(User.Role.STUDENT)
                .setCard(id)
                .build();
        var session = CreateSessionRequest.newBuilder()
                .setStudentId(id)
                .setPassword(PASSWORD)
                .build();
        calls.call(
                staff,
                AccountServiceGrpc::newBlockingStub,
                stub -> stub.withDeadlineAfter(HASHING_TIMEOUT).createUser(user));
        calls.call(staff, AccountServiceGrpc::newBlockingStub, stub -> stub.updateUser(student));
        return new Account(
                id,
                calls.call(
                                "",
                                AccountServiceGrpc::newBlockingStub,
                                stub -> stub.withDeadlineAfter(HASHING_TIMEOUT).createSession(session))
                        .getToken());
    }

    private static int createSeat(RetryingCalls calls, String staff, String area) {
        var request = CreateSeatRequest.newBuilder()
                .setBranch(BRANCH)
                .setArea(area)
                .setPeople(area.equals(ROOMS) ? 4 : 1)
                .build();
        return calls.call(staff, SeatServiceGrpc::newBlockingStub, stub -> stub.createSeat(request))
                .getId();
    }

    private static String createKey(RetryingCalls calls, String staff, CreateDeviceKeyRequest.Kind kind) {
        var request = CreateDeviceKeyRequest.newBuilder()
                .setName("annex-" + kind)
                .setKind(kind)
                .setBranch(BRANCH)
                .build();
        return calls.call(staff, PresenceServiceGrpc::newBlockingStub, stub -> stub.createDeviceKey(request))
                .getKey();
    }

    /** Returns all reservations of the branch, including past ones, by the id of the node that was asked. */
    SortedMap<String, List<Reservation>> reservationsByNode(RetryingCalls calls) {
        var held = new TreeMap<String, List<Reservation>>();
        for (RealNode node : calls.nodes()) {
            held.put(
                    node.id(),
                    List.of(codeUser, cardHolder, host).stream()
                            .flatMap(user -> reservations(calls, node, user.account()).stream())
                            .toList());
        }
        return held;
    }

    private List<Reservation> reservations(RetryingCalls calls, RealNode node, Account account) {
        var all = new ArrayList<Reservation>();
        var request = ListReservationsRequest.newBuilder()
                .setUser("student:" + account.studentId())
                .setPageSize(1_000);
        do {
            var page = calls.call(
                    () -> node,
                    staff,
                    ReservationServiceGrpc::newBlockingStub,
                    stub -> stub.listReservations(request.build()));
            all.addAll(page.getReservationsList());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return all;
    }
}
