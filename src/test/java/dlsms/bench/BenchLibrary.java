package dlsms.bench;

import dlsms.bench.Connections.Route;
import dlsms.process.SlotPool;
import dlsms.process.SlotPool.Hour;
import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CancelReservationResponse;
import dlsms.wire.library.CheckAvailabilityRequest;
import dlsms.wire.library.CheckAvailabilityResponse;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.CreateReservationResponse;
import dlsms.wire.library.GetReservationRequest;
import dlsms.wire.library.GetReservationResponse;
import dlsms.wire.library.GetSeatsRequest;
import dlsms.wire.library.GetSeatsResponse;
import dlsms.wire.library.OperatorServiceGrpc;
import dlsms.wire.library.RegisterRequest;
import dlsms.wire.library.RegisterResponse;
import dlsms.wire.library.ReservationDetail;
import dlsms.wire.library.ReservationServiceGrpc;
import dlsms.wire.library.SeatServiceGrpc;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc;
import dlsms.wire.v1.ListOpeningHoursRequest;
import dlsms.wire.v1.OpeningHours;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The benchmark's own seats and users, so that it can also run on a cluster that is in use. Thread-safe, except for the
 * blocking methods.
 */
public final class BenchLibrary implements Rush.ReservationTarget {
    private static final int USERS = 8;
    private static final int SEATS_PER_AREA = 25;

    // The most reservations to leave active. A node holds at most 500,000, and later measurements need room.
    private static final int KEPT_MAX = 150_000;
    private static final int CONCURRENT_CANCELS_MAX = 256;

    private final String branch = "Bench " + UUID.randomUUID();
    private final Route route;
    private final Channel blockingChannel;
    private final Calls calls;
    private final List<Integer> users;
    private final List<Integer> readSeats;
    private final List<RegisterResponse> students = new ArrayList<>();
    private final AtomicInteger seats = new AtomicInteger();
    private final AtomicInteger kept = new AtomicInteger();
    private final ConcurrentLinkedQueue<Integer> keptIds = new ConcurrentLinkedQueue<>();

    private record Calls(
            UnaryCall<CreateReservationRequest, CreateReservationResponse> reserve,
            UnaryCall<CancelReservationRequest, CancelReservationResponse> cancel,
            UnaryCall<GetReservationRequest, GetReservationResponse> get,
            UnaryCall<CheckAvailabilityRequest, CheckAvailabilityResponse> check,
            UnaryCall<CheckAvailabilityRequest, CheckAvailabilityResponse> checkStale,
            UnaryCall<GetSeatsRequest, GetSeatsResponse> list,
            UnaryCall<GetSeatsRequest, Integer> listUnparsed) {
        static Calls of(Nodes nodes) {
            return new Calls(
                    call(nodes, ReservationServiceGrpc.getCreateReservationMethod(), false),
                    call(nodes, ReservationServiceGrpc.getCancelReservationMethod(), false),
                    call(nodes, ReservationServiceGrpc.getGetReservationMethod(), false),
                    call(nodes, SeatServiceGrpc.getCheckAvailabilityMethod(), false),
                    call(nodes, SeatServiceGrpc.getCheckAvailabilityMethod(), true),
                    call(nodes, SeatServiceGrpc.getGetSeatsMethod(), false),
                    call(nodes, DiscardingMarshaller.unparsed(SeatServiceGrpc.getGetSeatsMethod()), false));
        }

        private static <Q, A> UnaryCall<Q, A> call(Nodes nodes, MethodDescriptor<Q, A> method, boolean stale) {
            return new UnaryCall<>(method, nodes.headers(stale), answer -> Answer.DONE);
        }
    }

    /** Registers the users and adds the first seats. Blocks. */
    BenchLibrary(Nodes nodes, Route route) {
        this.route = route;
        this.calls = Calls.of(nodes);
        this.blockingChannel = ClientInterceptors.intercept(
                route.next(), MetadataUtils.newAttachHeadersInterceptor(nodes.headers(false)));
        this.users =
                IntStream.range(0, USERS).mapToObj(i -> register().getUserId()).toList();
        this.readSeats = addSeats(SEATS_PER_AREA);
    }

    private RegisterResponse register() {
        var request = RegisterRequest.newBuilder()
                .setStudentId("bench-" + UUID.randomUUID())
                .setName("Bench")
                .setPassword(UUID.randomUUID().toString())
                .build();
        return AuthServiceGrpc.newBlockingStub(blockingChannel).register(request);
    }

    /**
     * Returns a student workload, creating the accounts on first use. Blocks.
     *
     * @param ruled whether booking rules and opening hours apply to the students
     */
    Students students(String name, Slots slots, boolean ruled) {
        while (students.size() < Students.COUNT) {
            students.add(register());
        }
        return new Students(name, slots, route, students, () -> setRules(ruled));
    }

    private void setRules(boolean ruled) {
        var hours = OpeningHoursServiceGrpc.newBlockingStub(blockingChannel);
        String revision = hours.listOpeningHours(ListOpeningHoursRequest.getDefaultInstance())
                .getRevision();
        hours.setOpeningHours(
                ruled
                        ? Students.HOURS
                        : OpeningHours.newBuilder()
                                .setTimeZone("")
                                .setExpectedRevision(revision)
                                .build());
        var rules = BookingRulesServiceGrpc.newBlockingStub(blockingChannel);
        rules.setBookingRules(BookingRules.getDefaultInstance());
        rules.setBookingRules(ruled ? Students.RULES : Students.SEVERAL_SEATS);
    }

    private List<Integer> addSeats(int count) {
        return IntStream.range(0, count).mapToObj(i -> addSeat()).toList();
    }

    private int addSeat() {
        var request = AddSeatRequest.newBuilder()
                .setBranch(branch)
                .setArea("Zone " + seats.getAndIncrement() / SEATS_PER_AREA)
                .setHasPower(true)
                .build();
        return OperatorServiceGrpc.newBlockingStub(blockingChannel)
                .addSeat(request)
                .getSeat()
                .getId();
    }

    /** A pool of uncontended slots, each handed out once. Thread-safe. */
    final class Slots {
        private final int seatCount;
        private volatile Pool pool;

        private record Pool(SlotPool hours, AtomicLong usedCount) {}

        /** Adds {@code seatCount} seats, and as many again whenever their slots run out. Blocks. */
        Slots(int seatCount) {
            this.seatCount = seatCount;
            this.pool = fill();
        }

        private Pool fill() {
            return new Pool(new SlotPool(addSeats(seatCount)), new AtomicLong());
        }

        Hour next() {
            var now = pool;
            now.usedCount().incrementAndGet();
            return now.hours().next();
        }

        boolean isLow() {
            return pool.usedCount().get() > pool.hours().size() / 2;
        }

        /** Adds seats if the slots are running out. Blocks. */
        void refill() {
            if (isLow()) {
                pool = fill();
            }
        }
    }

    @Override
    public void reserve(Hour hour, IntConsumer made, AnswerCallback reply) {
        send(request(hour).build(), made, reply);
    }

    private CreateReservationRequest.Builder request(Hour hour) {
        return CreateReservationRequest.newBuilder()
                .setUserId(users.get(ThreadLocalRandom.current().nextInt(users.size())))
                .setSeatId(hour.seatId())
                .setStartTime(hour.start())
                .setEndTime(hour.end());
    }

    private void send(CreateReservationRequest request, IntConsumer made, AnswerCallback reply) {
        calls.reserve()
                .send(
                        route.of(reply),
                        request,
                        answer -> {
                            made.accept(answer.getReservation().getId());
                            return Answer.DONE;
                        },
                        reply);
    }

    /** Makes a reservation that stays until {@link #makeRoom} cancels it. */
    void reserve(Hour hour, AnswerCallback reply) {
        reserve(hour, this::keep, reply);
    }

    /** Makes a reservation with a request id, as a client that may retry would. */
    void reserveOnce(Hour hour, AnswerCallback reply) {
        var random = ThreadLocalRandom.current();
        var id = new UUID(random.nextLong(), random.nextLong()).toString();
        send(request(hour).setRequestId(id).build(), this::keep, reply);
    }

    void keep(int reservation) {
        keptIds.add(reservation);
        kept.incrementAndGet();
    }

    @Override
    public void getReservation(int reservation, Consumer<ReservationDetail> found, AnswerCallback reply) {
        var request =
                GetReservationRequest.newBuilder().setReservationId(reservation).build();
        calls.get()
                .send(
                        route.of(reply),
                        request,
                        answer -> {
                            found.accept(answer.getReservation());
                            return Answer.DONE;
                        },
                        reply);
    }

    /** Asks whether one seat is free at a given hour. */
    void check(Hour hour, boolean stale, AnswerCallback reply) {
        var random = ThreadLocalRandom.current();
        var request = CheckAvailabilityRequest.newBuilder()
                .setSeatId(readSeats.get(random.nextInt(readSeats.size())))
                .setStartTime(hour.start())
                .setEndTime(hour.end())
                .build();
        (stale ? calls.checkStale() : calls.check()).send(route.of(reply), request, reply);
    }

    /** Lists the 25 seats of an area with their current availability. */
    void list(AnswerCallback reply) {
        var request =
                GetSeatsRequest.newBuilder().setBranch(branch).setArea("Zone 0").build();
        calls.list().send(route.of(reply), request, reply);
    }

    /** Adds seats until the branch has {@code count} of them. Blocks. */
    void growTo(int count) {
        addSeats(Math.max(0, count - seats.get()));
    }

    /** Lists all seats of the branch with their current availability, including those that the load reserves. */
    void listAll(AnswerCallback reply) {
        calls.listUnparsed()
                .send(
                        route.of(reply),
                        GetSeatsRequest.newBuilder().setBranch(branch).build(),
                        reply);
    }

    String branch() {
        return branch;
    }

    /** Returns the id of one of the benchmark's users. */
    int user() {
        return users.getFirst();
    }

    /** Returns the seats for read workloads, which no workload reserves. */
    List<Integer> readSeats() {
        return readSeats;
    }

    boolean isFull() {
        return kept.get() > KEPT_MAX;
    }

    /** Cancels the reservations that the workloads have left. Blocks. */
    void makeRoom() throws InterruptedException {
        var underWay = new Semaphore(CONCURRENT_CANCELS_MAX);
        for (var id = keptIds.poll(); id != null; id = keptIds.poll()) {
            underWay.acquire();
            var request =
                    CancelReservationRequest.newBuilder().setReservationId(id).build();
            kept.decrementAndGet();
            calls.cancel().send(route.next(), request, answer -> underWay.release());
        }
        underWay.acquire(CONCURRENT_CANCELS_MAX);
    }
}
