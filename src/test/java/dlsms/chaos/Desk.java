package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dlsms.chaos.DeskLedger.Item;
import dlsms.process.RealNode;
import dlsms.wire.v1.AddLoanPlacesRequest;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc;
import dlsms.wire.v1.CreateSeatRequest;
import dlsms.wire.v1.ImportRequest;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.ListAnnouncementsRequest;
import dlsms.wire.v1.ListBranchWaitlistRequest;
import dlsms.wire.v1.ListLoanPlacesRequest;
import dlsms.wire.v1.ListLoansRequest;
import dlsms.wire.v1.ListSeatReservationsRequest;
import dlsms.wire.v1.ListWaitingMessagesRequest;
import dlsms.wire.v1.ListWaitingMessagesResponse;
import dlsms.wire.v1.LoanPlace;
import dlsms.wire.v1.LoanServiceGrpc;
import dlsms.wire.v1.MessageQueueServiceGrpc;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.RetryMessagesRequest;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.WaitlistServiceGrpc;
import io.grpc.Channel;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** The service desk of a branch that only the {@link DeskClients} use. All calls are made as staff. Thread-safe. */
final class Desk {
    /** The maximum number of rounds for which each list of the branch fits on one page. */
    static final int ROUNDS_MAX = 400;

    private static final String BRANCH = "Chaos Desk";
    private static final int SEATS = 4;
    private static final int PAGE_SIZE = 1_000;

    /** The longest possible offer, so that no offer expires during a run. */
    private static final int OFFER_MINUTES = 1_440;

    /** Longer than the two minutes for which a node backs off from a failing mail server. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final RetryingCalls calls;
    private final String staff;
    private final List<Integer> seats;
    private final List<Integer> lockers;

    /**
     * The roles in a round. Each round has new users, so an email's recipient and topic identify the write behind it.
     */
    enum Person {
        HOLDER,
        FIRST_WAITER,
        SECOND_WAITER,
        THIRD_WAITER,
        FIRST_MOVER,
        SECOND_MOVER,
        FIRST_BORROWER,
        SECOND_BORROWER;

        String studentId(int round) {
            return name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + round;
        }
    }

    /** Creates the branch with its seats, and people and a locker for each round. */
    Desk(RetryingCalls calls, String staff, int rounds) {
        this.calls = calls;
        this.staff = staff;
        this.seats = Stream.generate(this::addSeat).limit(SEATS).toList();
        this.lockers = addLockers(rounds);
        addPeople(rounds);
        var rules = BookingRules.newBuilder()
                .setBranch(BRANCH)
                .setOfferMinutes(OFFER_MINUTES)
                .build();
        call(BookingRulesServiceGrpc::newBlockingStub, stub -> stub.setBookingRules(rules));
        // A cluster sends no emails for events from before its leader enabled messages.
        await("messages are switched on").atMost(TIMEOUT).until(this::sendsMessages);
    }

    private int addSeat() {
        var request =
                CreateSeatRequest.newBuilder().setBranch(BRANCH).setArea("Hall").build();
        return call(SeatServiceGrpc::newBlockingStub, stub -> stub.createSeat(request))
                .getId();
    }

    private List<Integer> addLockers(int rounds) {
        var add = AddLoanPlacesRequest.newBuilder()
                .setBranch(BRANCH)
                .setKind(LoanPlace.Kind.LOCKER)
                .setArea("Lockers")
                .setLabels(String.join(
                        ",", IntStream.range(0, rounds).mapToObj(i -> "L" + i).toList()))
                .build();
        call(LoanServiceGrpc::newBlockingStub, stub -> stub.addLoanPlaces(add));
        var list = ListLoanPlacesRequest.newBuilder().setBranch(BRANCH).build();
        return call(LoanServiceGrpc::newBlockingStub, stub -> stub.listLoanPlaces(list)).getPlacesList().stream()
                .map(LoanPlace::getId)
                .toList();
    }

    private void addPeople(int rounds) {
        var table = new StringBuilder("Student ID,Name,Email\n");
        for (int round = 0; round < rounds; round++) {
            for (Person person : Person.values()) {
                String id = person.studentId(round);
                table.append(id + "," + id + "," + ExpectedMails.address(id) + "\n");
            }
        }
        var request = ImportRequest.newBuilder()
                .setFile(ByteString.copyFromUtf8(table.toString()))
                .build();
        var report = call(
                ImportServiceGrpc::newBlockingStub,
                stub -> stub.withDeadlineAfter(TIMEOUT).importUsers(request));
        if (report.getProblemCount() > 0) {
            throw new IllegalStateException("the people were not imported: " + report.getProblemsList());
        }
    }

    private boolean sendsMessages() {
        return call(
                        MessageQueueServiceGrpc::newBlockingStub,
                        stub -> stub.listAnnouncements(ListAnnouncementsRequest.getDefaultInstance()))
                .getSendsMessages();
    }

    int seat(int index) {
        return seats.get(index);
    }

    int locker(int round) {
        return lockers.get(round);
    }

    <S extends AbstractStub<S>, T> T call(Function<Channel, S> service, Function<S, T> call) {
        return calls.call(staff, service, call);
    }

    /** Waits until the due emails have arrived and the queue is empty. Returns a violation if that takes too long. */
    List<String> awaitMails(BooleanSupplier haveArrived) {
        try {
            await().atMost(TIMEOUT)
                    .pollInterval(POLL_INTERVAL)
                    .until(() -> retryMessagesNow() && haveArrived.getAsBoolean());
            return List.of();
        } catch (ConditionTimeoutException e) {
            return List.of("the emails were not all sent after " + TIMEOUT + "; the queue: " + waitingMessages());
        }
    }

    /** Skips the retry backoff of queued messages, which lasts a minute or more. Returns whether the queue is empty. */
    private boolean retryMessagesNow() {
        var waiting = waitingMessages();
        if (waiting.getMessagesList().stream().anyMatch(message -> message.getAttempts() > 0)) {
            call(
                    MessageQueueServiceGrpc::newBlockingStub,
                    stub -> stub.retryMessages(RetryMessagesRequest.getDefaultInstance()));
        }
        return waiting.getTotal() == 0;
    }

    private ListWaitingMessagesResponse waitingMessages() {
        return call(
                MessageQueueServiceGrpc::newBlockingStub,
                stub -> stub.listWaitingMessages(ListWaitingMessagesRequest.getDefaultInstance()));
    }

    /** Returns the open reservations, the waitlist and the loans of the branch, by node id. */
    SortedMap<String, List<Item>> itemsByNode() {
        var held = new TreeMap<String, List<Item>>();
        for (RealNode node : calls.nodes()) {
            var reserved = seats.stream().flatMap(seat -> reservations(node, seat));
            held.put(
                    node.id(),
                    Stream.concat(reserved, Stream.concat(waitlist(node), loans(node)))
                            .toList());
        }
        return held;
    }

    private Stream<Item> reservations(RealNode node, int seat) {
        var request = ListSeatReservationsRequest.newBuilder()
                .setSeatId(seat)
                .setPageSize(PAGE_SIZE)
                .build();
        var page = calls.call(
                () -> node, staff, ReservationServiceGrpc::newBlockingStub, stub -> stub.listSeatReservations(request));
        return page.getReservationsList().stream()
                .map(each -> new Item.Reserved(
                        each.getId(),
                        each.getStudentId(),
                        each.getSeatId(),
                        span(each.getStartTime(), each.getEndTime())));
    }

    private Stream<Item> waitlist(RealNode node) {
        var request = ListBranchWaitlistRequest.newBuilder()
                .setBranch(BRANCH)
                .setPageSize(PAGE_SIZE)
                .build();
        var page = calls.call(
                () -> node, staff, WaitlistServiceGrpc::newBlockingStub, stub -> stub.listBranchWaitlist(request));
        return page.getEntriesList().stream()
                .map(each -> new Item.Waiting(
                        each.getId(),
                        each.getStudentId(),
                        span(each.getDesiredTime(), each.getDesiredEndTime()),
                        each.hasOfferEndTime()));
    }

    private Stream<Item> loans(RealNode node) {
        var request = ListLoansRequest.newBuilder()
                .setBranch(BRANCH)
                .setFilter(ListLoansRequest.Filter.ALL)
                .setPageSize(PAGE_SIZE)
                .build();
        var page = calls.call(() -> node, staff, LoanServiceGrpc::newBlockingStub, stub -> stub.listLoans(request));
        return page.getLoansList().stream()
                .map(each -> new Item.Lent(
                        each.getId(),
                        each.getStudentId(),
                        each.getPlace().getId(),
                        each.getLastDay(),
                        each.getKeyState()));
    }

    private static Span span(Timestamp start, Timestamp end) {
        return new Span(start.getSeconds(), end.getSeconds());
    }
}
