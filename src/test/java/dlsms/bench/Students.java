package dlsms.bench;

import dlsms.bench.Connections.Route;
import dlsms.process.SlotPool.Hour;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CancelReservationResponse;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.CreateReservationResponse;
import dlsms.wire.library.RegisterResponse;
import dlsms.wire.library.ReservationServiceGrpc;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.OpeningHours;
import dlsms.wire.v1.Weekday;
import dlsms.wire.v1.WeeklyHours;
import io.grpc.Metadata;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A workload of students who reserve for themselves, and cancel their oldest reservation when they have ten. Unlike
 * staff, they are subject to the booking rules. Thread-safe, except for the blocking methods.
 */
final class Students implements Workload {

    static final int COUNT = 100;

    private static final int HELD_MAX = 10;

    /** Booking rules that are all evaluated but never refuse a request. */
    static final BookingRules RULES = BookingRules.newBuilder()
            .setMinutesMin(15)
            .setMinutesMax(240)
            .setStartStepMinutes(15)
            .setAheadHoursMax(8_784)
            .setAheadDaysMax(366)
            .setAheadFrom("08:00")
            .setOpenReservationsMax(50)
            .setSeatsAtATimeMax(50)
            .setDayMinutesMax(1_440)
            .setDayReservationsMax(50)
            .setWeekMinutesMax(10_080)
            .setWeekReservationsMax(100)
            .setCheckInEarlyMinutes(15)
            .setCheckInLateMinutes(20)
            .setAwayMinutes(30)
            .setHoldMinutes(10)
            .setNoShowsMax(3)
            .setMonthMinutesMax(44_640)
            .setLengthStepMinutes(30)
            .setGroupsExcluded("guest")
            .build();

    /** The only rule of a run without rules, because a student's reservations may overlap. */
    static final BookingRules SEVERAL_SEATS =
            BookingRules.newBuilder().setSeatsAtATimeMax(50).build();

    static final OpeningHours HOURS = OpeningHours.newBuilder()
            .setTimeZone("Europe/Berlin")
            .addWeek(WeeklyHours.newBuilder()
                    .addAllDays(Stream.of(Weekday.values())
                            .filter(day -> day != Weekday.UNRECOGNIZED && day != Weekday.WEEKDAY_UNSPECIFIED)
                            .toList())
                    .setOpens("00:00")
                    .setCloses("24:00"))
            .build();

    private final String name;
    private final BenchLibrary.Slots slots;
    private final Route route;
    private final Runnable setRules;
    private final List<Person> people;
    private final AtomicLong turns = new AtomicLong();

    /** @param accounts the students' accounts, with their tokens */
    Students(String name, BenchLibrary.Slots slots, Route route, List<RegisterResponse> accounts, Runnable setRules) {
        this.setRules = setRules;
        this.name = name;
        this.slots = slots;
        this.route = route;
        this.people = accounts.stream().map(Person::of).toList();
    }

    private record Person(
            int id,
            UnaryCall<CreateReservationRequest, CreateReservationResponse> reserve,
            UnaryCall<CancelReservationRequest, CancelReservationResponse> cancel,
            ConcurrentLinkedQueue<Integer> held) {

        static Person of(RegisterResponse account) {
            var headers = new Metadata();
            headers.put(Nodes.AUTHORIZATION, "Bearer " + account.getToken());
            return new Person(
                    account.getUserId(),
                    new UnaryCall<>(
                            ReservationServiceGrpc.getCreateReservationMethod(), headers, answer -> Answer.DONE),
                    new UnaryCall<>(
                            ReservationServiceGrpc.getCancelReservationMethod(), headers, answer -> Answer.DONE),
                    new ConcurrentLinkedQueue<>());
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void send(AnswerCallback reply) {
        Person person = people.get((int) (turns.getAndIncrement() % people.size()));
        Integer oldest = person.held().size() >= HELD_MAX ? person.held().poll() : null;
        if (oldest != null) {
            var request = CancelReservationRequest.newBuilder().setReservationId(oldest);
            person.cancel().send(route.of(reply), request.build(), reply);
            return;
        }
        Hour hour = slots.next();
        var request = CreateReservationRequest.newBuilder()
                .setUserId(person.id())
                .setSeatId(hour.seatId())
                .setStartTime(hour.start())
                .setEndTime(hour.end());
        person.reserve()
                .send(
                        route.of(reply),
                        request.build(),
                        answer -> {
                            person.held().add(answer.getReservation().getId());
                            return Answer.DONE;
                        },
                        reply);
    }

    @Override
    public void prepare() {
        setRules.run();
    }

    @Override
    public boolean isFull() {
        return slots.isLow();
    }

    @Override
    public void makeRoom() {
        slots.refill();
    }
}
