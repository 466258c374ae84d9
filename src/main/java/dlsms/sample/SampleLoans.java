package dlsms.sample;

import dlsms.wire.v1.AddLoanPlacesRequest;
import dlsms.wire.v1.AllocationServiceGrpc;
import dlsms.wire.v1.AllocationTerms;
import dlsms.wire.v1.CreateAllocationRequest;
import dlsms.wire.v1.CreateLoanRequest;
import dlsms.wire.v1.HandOverKeyRequest;
import dlsms.wire.v1.ListAllocationsRequest;
import dlsms.wire.v1.ListLoanPlacesRequest;
import dlsms.wire.v1.LoanPlace;
import dlsms.wire.v1.LoanServiceGrpc;
import dlsms.wire.v1.NumberSource;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Adds lockers, carrels, some loans and an open allocation to the sample library. Each step is idempotent. */
record SampleLoans(SampleClient client) {

    private static final String BRANCH = Rooms.FIRST_ROOM.branch();
    private static final String LOCKER_AREA = "Entrance Hall";
    private static final String CARREL_AREA = "Gallery";

    /** The genesis time of the first drand chain, which has published a random number every 30 seconds since then. */
    private static final Instant DRAND_GENESIS = Instant.ofEpochSecond(1_595_431_050);

    private static final String DRAND_URL =
            "https://api.drand.sh/8990e7a9aaed2ffed73dbd7092123d6f289930540d7651336225dc172e51b2ce/public/";
    private static final Duration DRAND_PERIOD = Duration.ofSeconds(30);

    /** The number of lockers that are lent from the start. The remaining lockers are allocated by a draw. */
    private static final int LENT_LOCKER_COUNT = 8;

    private static final int LENT_CARREL_COUNT = 3;

    /**
     * Returns whether the setup is complete, which is the case once the allocation exists. A completed setup is not
     * repeated, so later changes by staff are kept.
     */
    boolean isDone() {
        return client.tryCall(
                        AllocationServiceGrpc.getListAllocationsMethod(), ListAllocationsRequest.getDefaultInstance())
                .filter(answer -> answer.getAllocationsCount() > 0)
                .isPresent();
    }

    /** Creates the lockers, carrels, loans and allocation. Leaves out whatever the cluster refuses. */
    void run() {
        List<LoanPlace> lockers = addPlaces(LoanPlace.Kind.LOCKER, LOCKER_AREA, "L01-L32");
        List<LoanPlace> carrels = addPlaces(LoanPlace.Kind.CARREL, CARREL_AREA, "C1-C4");
        lockers.stream().limit(LENT_LOCKER_COUNT).forEach(this::lend);
        carrels.stream().limit(LENT_CARREL_COUNT).forEach(this::lend);
        createAllocation(
                lockers.stream().skip(LENT_LOCKER_COUNT).map(LoanPlace::getId).toList());
    }

    private List<LoanPlace> addPlaces(LoanPlace.Kind kind, String area, String labels) {
        var request = AddLoanPlacesRequest.newBuilder()
                .setBranch(BRANCH)
                .setKind(kind)
                .setArea(area)
                .setLabels(labels);
        var listRequest = ListLoanPlacesRequest.newBuilder().setBranch(BRANCH);
        return client
                .tryCall(LoanServiceGrpc.getAddLoanPlacesMethod(), request.build())
                .flatMap(added -> client.tryCall(LoanServiceGrpc.getListLoanPlacesMethod(), listRequest.build()))
                .stream()
                .flatMap(answer -> answer.getPlacesList().stream())
                .filter(place -> place.getArea().equals(area))
                .toList();
    }

    /**
     * Lends a locker or carrel to a sample student. For variety, the end date depends on the place, and the key is
     * handed over for only three loans in four.
     */
    private void lend(LoanPlace place) {
        var request = CreateLoanRequest.newBuilder()
                .setPlaceId(place.getId())
                .setUser("student:" + SampleStudents.studentId(place.getId() % SampleStudents.REGULAR_VISITOR_COUNT))
                .setFirstDay(formatDayFromToday(-1))
                .setLastDay(formatDayFromToday(10 + 20 * (place.getId() % 7)))
                .setExtensionDays(30);
        var keyRequest = HandOverKeyRequest.newBuilder().setKey(place.getLabel());
        client.tryCall(LoanServiceGrpc.getCreateLoanMethod(), request.build())
                .filter(loan -> loan.getId() % 4 != 0)
                .ifPresent(loan -> client.tryCall(
                        LoanServiceGrpc.getHandOverKeyMethod(),
                        keyRequest.setLoanId(loan.getId()).build()));
    }

    private void createAllocation(List<Integer> lockers) {
        Instant applyUntil = client.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(14));
        var terms = AllocationTerms.newBuilder()
                .setTitle("Lockers for the next term")
                .setNote("You get the key at the desk in the entrance hall.")
                .setBranch(BRANCH)
                .setFirstDay(formatDayFromToday(28))
                .setLastDay(formatDayFromToday(208))
                .setApplyUntilTime(SampleClient.toTimestamp(applyUntil))
                .setUnconfirmedAccounts(true)
                .addWeights(
                        AllocationTerms.Weight.newBuilder().setGroup("doctoral").setWeight(2))
                .setNumber(drandSourceAt(applyUntil.plus(Duration.ofDays(1))))
                .setSubstitute(drandSourceAt(applyUntil.plus(Duration.ofDays(4))))
                .setExtensionDays(30);
        var request = CreateAllocationRequest.newBuilder().setTerms(terms).addAllPlaceIds(lockers);
        client.tryCall(AllocationServiceGrpc.getCreateAllocationMethod(), request.build());
    }

    /** @param time a full hour, which always coincides with a drand round */
    private static NumberSource drandSourceAt(Instant time) {
        long round = Duration.between(DRAND_GENESIS, time).dividedBy(DRAND_PERIOD) + 1;
        return NumberSource.newBuilder()
                .setName("drand #" + round)
                .setUrl(DRAND_URL + round)
                .setTime(SampleClient.toTimestamp(time))
                .build();
    }

    private String formatDayFromToday(int daysAhead) {
        return LocalDate.ofInstant(client.now(), ZoneOffset.UTC)
                .plusDays(daysAhead)
                .toString();
    }
}
