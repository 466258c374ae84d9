package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.v1.AreaReport;
import dlsms.wire.v1.BranchReport;
import dlsms.wire.v1.LoanPlace;
import dlsms.wire.v1.LoanReport;
import org.junit.jupiter.api.Test;

class ReportCommandTest {

    @Test
    void reportShowsLoansOnlyIfTheBranchHasAny() {
        var report = BranchReport.newBuilder().addAreas(AreaReport.newBuilder().setArea("Attic"));
        assertThat(ReportCommand.formatReport(report.build())).doesNotContainIgnoringCase("lent");
        report.getAreasBuilder(0).setLentSeats(2).setPastLentMinutes(600);
        report.addLoans(LoanReport.newBuilder()
                .setKind(LoanPlace.Kind.LOCKER)
                .setPlaces(90)
                .setLent(70)
                .setOverdueKeys(3));
        assertThat(ReportCommand.formatReport(report.build()))
                .contains("Lent seats in Attic: 2. Their 10 seat hours")
                .containsPattern("locker +90 +70 +0 +3");
    }
}
