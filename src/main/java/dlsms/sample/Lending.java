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

/** Gives the sample library lockers and carrels, some loans and an open allocation. Each step can be repeated. */
record Lending(Calls calls) {

    private static final String BRANCH = Rooms.FIRST.branch();
    private static final String LOCKERS = "Entrance Hall";
    private static final String CARRELS = "Gallery";

    /** The first chain of drand has published a number every 30 seconds since this moment. */
    private static final Instant DRAND_BEGAN = Instant.ofEpochSecond(1_595_431_050);

    private static final String DRAND_ROUNDS =
            "https://api.drand.sh/8990e7a9aaed2ffed73dbd7092123d6f289930540d7651336225dc172e51b2ce/public/";
    private static final Duration DRAND_ROUND = Duration.ofSeconds(30);

    /** The first lockers and carrels are lent. The other lockers are given by lot. */
    private static final int LOCKERS_LENT = 8;

    private static final int CARRELS_LENT = 3;

    /** The allocation comes last, so what staff have changed since then stays. */
    boolean isDone() {
        return calls.attempt(
                        AllocationServiceGrpc.getListAllocationsMethod(), ListAllocationsRequest.getDefaultInstance())
                .filter(answer -> answer.getAllocationsCount() > 0)
                .isPresent();
    }

    /** A cluster whose level is held refuses loans, and then the sample does without them. */
    void run() {
        List<LoanPlace> lockers = add(LoanPlace.Kind.LOCKER, LOCKERS, "L01-L32");
        List<LoanPlace> carrels = add(LoanPlace.Kind.CARREL, CARRELS, "C1-C4");
        lockers.stream().limit(LOCKERS_LENT).forEach(this::lend);
        carrels.stream().limit(CARRELS_LENT).forEach(this::lend);
        announce(lockers.stream().skip(LOCKERS_LENT).map(LoanPlace::getId).toList());
    }

    private List<LoanPlace> add(LoanPlace.Kind kind, String area, String labels) {
        var request = AddLoanPlacesRequest.newBuilder()
                .setBranch(BRANCH)
                .setKind(kind)
                .setArea(area)
                .setLabels(labels);
        var list = ListLoanPlacesRequest.newBuilder().setBranch(BRANCH);
        return calls
                .attempt(LoanServiceGrpc.getAddLoanPlacesMethod(), request.build())
                .flatMap(added -> calls.attempt(LoanServiceGrpc.getListLoanPlacesMethod(), list.build()))
                .stream()
                .flatMap(answer -> answer.getPlacesList().stream())
                .filter(place -> place.getArea().equals(area))
                .toList();
    }

    /** The loans end on different days, and every fourth holder has not come for the key yet. */
    private void lend(LoanPlace place) {
        var request = CreateLoanRequest.newBuilder()
                .setPlaceId(place.getId())
                .setUser("student:" + People.studentId(place.getId() % People.REGULARS))
                .setFirstDay(day(-1))
                .setLastDay(day(10 + 20 * (place.getId() % 7)))
                .setExtensionDays(30);
        var key = HandOverKeyRequest.newBuilder().setKey(place.getLabel());
        calls.attempt(LoanServiceGrpc.getCreateLoanMethod(), request.build())
                .filter(loan -> loan.getId() % 4 != 0)
                .ifPresent(loan -> calls.attempt(
                        LoanServiceGrpc.getHandOverKeyMethod(),
                        key.setLoanId(loan.getId()).build()));
    }

    private void announce(List<Integer> lockers) {
        Instant applyUntil = calls.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(14));
        var terms = AllocationTerms.newBuilder()
                .setTitle("Lockers for the next term")
                .setNote("You get the key at the desk in the entrance hall.")
                .setBranch(BRANCH)
                .setFirstDay(day(28))
                .setLastDay(day(208))
                .setApplyUntilTime(Calls.timestamp(applyUntil))
                .setUnconfirmedAccounts(true)
                .addWeights(
                        AllocationTerms.Weight.newBuilder().setGroup("doctoral").setWeight(2))
                .setNumber(drand(applyUntil.plus(Duration.ofDays(1))))
                .setSubstitute(drand(applyUntil.plus(Duration.ofDays(4))))
                .setExtensionDays(30);
        var request = CreateAllocationRequest.newBuilder().setTerms(terms).addAllPlaceIds(lockers);
        calls.attempt(AllocationServiceGrpc.getCreateAllocationMethod(), request.build());
    }

    /** @param time is a full hour, at which a round always comes */
    private static NumberSource drand(Instant time) {
        long round = Duration.between(DRAND_BEGAN, time).dividedBy(DRAND_ROUND) + 1;
        return NumberSource.newBuilder()
                .setName("drand #" + round)
                .setUrl(DRAND_ROUNDS + round)
                .setTime(Calls.timestamp(time))
                .build();
    }

    private String day(int daysAhead) {
        return LocalDate.ofInstant(calls.now(), ZoneOffset.UTC)
                .plusDays(daysAhead)
                .toString();
    }
}
