package dlsms.process;

import com.google.protobuf.Timestamp;
import dlsms.wire.library.AddStaffRequest;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.v1.AddLoanPlacesRequest;
import dlsms.wire.v1.AllocationTerms;
import dlsms.wire.v1.ApplyRequest;
import dlsms.wire.v1.CreateAllocationRequest;
import dlsms.wire.v1.CreateLoanRequest;
import dlsms.wire.v1.HandOverKeyRequest;
import dlsms.wire.v1.ListLoanPlacesRequest;
import dlsms.wire.v1.LoanPlace;
import dlsms.wire.v1.NumberSource;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Adds lockers, a loan, an allocation and an application to a cluster with sample data. */
final class FilledLoans {

    private static final String BRANCH = "Main Library";
    private static final String PASSWORD = "a long password";

    private final RealCluster cluster;
    private final RealNode leader;
    private final NodeClient operator;

    private FilledLoans(RealCluster cluster) {
        this.cluster = cluster;
        this.leader = cluster.awaitLeader();
        this.operator = cluster.operator(leader);
    }

    /** @param name the name for the lockers' area and the new accounts; must differ for each call */
    static void fill(RealCluster cluster, String name) {
        var loans = new FilledLoans(cluster);
        List<Integer> lockers = loans.addLockers(name);
        loans.lend(lockers.getFirst(), loans.addAccount(name + "-holder"));
        loans.apply(loans.announce(lockers.getLast()), loans.addAccount(name + "-applicant"));
    }

    private List<Integer> addLockers(String area) {
        operator.loans(requestId())
                .addLoanPlaces(AddLoanPlacesRequest.newBuilder()
                        .setBranch(BRANCH)
                        .setKind(LoanPlace.Kind.LOCKER)
                        .setArea(area)
                        .setLabels("L1-L2")
                        .build());
        var list = ListLoanPlacesRequest.newBuilder().setBranch(BRANCH).build();
        return operator.loans(requestId()).listLoanPlaces(list).getPlacesList().stream()
                .filter(place -> place.getArea().equals(area))
                .map(LoanPlace::getId)
                .toList();
    }

    private String addAccount(String studentId) {
        operator.operator()
                .addStaff(AddStaffRequest.newBuilder()
                        .setStudentId(studentId)
                        .setName(studentId)
                        .setPassword(PASSWORD)
                        .setRequestId(requestId())
                        .build());
        return studentId;
    }

    private void lend(int locker, String studentId) {
        var request = CreateLoanRequest.newBuilder()
                .setPlaceId(locker)
                .setUser("student:" + studentId)
                .setFirstDay(day(-1))
                .setLastDay(day(60));
        int loan = operator.loans(requestId()).createLoan(request.build()).getId();
        operator.loans(requestId())
                .handOverKey(HandOverKeyRequest.newBuilder()
                        .setLoanId(loan)
                        .setKey("K" + loan)
                        .build());
    }

    private int announce(int locker) {
        var terms = AllocationTerms.newBuilder()
                .setTitle("Lockers")
                .setBranch(BRANCH)
                .setFirstDay(day(30))
                .setLastDay(day(150))
                .setApplyUntilTime(time(7))
                .setUnconfirmedAccounts(true)
                .setNumber(number(9))
                .setSubstitute(number(13));
        var request = CreateAllocationRequest.newBuilder().setTerms(terms).addPlaceIds(locker);
        return operator.allocations(requestId())
                .createAllocation(request.build())
                .getId();
    }

    private void apply(int allocation, String studentId) {
        var login = LoginRequest.newBuilder().setStudentId(studentId).setPassword(PASSWORD);
        String token = operator.accounts().login(login.build()).getToken();
        cluster.client(leader, Optional.of(token))
                .allocations(requestId())
                .apply(ApplyRequest.newBuilder()
                        .setAllocationId(allocation)
                        .setAnyOther(true)
                        .build());
    }

    private static NumberSource number(int daysAhead) {
        return NumberSource.newBuilder()
                .setName("Round " + daysAhead)
                .setUrl("https://beacon.example.org/" + daysAhead)
                .setTime(time(daysAhead))
                .build();
    }

    private static Timestamp time(int daysAhead) {
        long seconds = Instant.now().plus(Duration.ofDays(daysAhead)).getEpochSecond();
        return Timestamp.newBuilder().setSeconds(seconds).build();
    }

    private static String day(int daysAhead) {
        return LocalDate.now(ZoneOffset.UTC).plusDays(daysAhead).toString();
    }

    private static String requestId() {
        return "loans-" + UUID.randomUUID();
    }
}
