package dlsms.feature.reports;

import com.google.api.HttpBody;
import dlsms.core.model.value.Proof;
import dlsms.feature.imports.ImportApi;
import dlsms.feature.loans.LoanCounts;
import dlsms.feature.settings.OpeningHoursProtos;
import dlsms.integration.language.Language;
import dlsms.service.Blocking;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AreaReport;
import dlsms.wire.v1.BranchReport;
import dlsms.wire.v1.CheckInTrial;
import dlsms.wire.v1.DayReport;
import dlsms.wire.v1.ExportBranchReportRequest;
import dlsms.wire.v1.ExportRequest;
import dlsms.wire.v1.GetBranchReportRequest;
import dlsms.wire.v1.GroupReport;
import dlsms.wire.v1.HourReport;
import dlsms.wire.v1.LoanPlace;
import dlsms.wire.v1.LoanReport;
import dlsms.wire.v1.ReportServiceGrpc;
import dlsms.wire.v1.RoundReport;
import dlsms.wire.v1.UnmetDemandReport;
import dlsms.wire.v1.UseSummary;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.ReportService. */
public final class ReportApi extends ReportServiceGrpc.ReportServiceImplBase {

    private final Reports reports;

    public ReportApi(Reports reports) {
        this.reports = reports;
    }

    @Override
    public void getBranchReport(GetBranchReportRequest request, StreamObserver<BranchReport> to) {
        Replies.send(to, incoming -> {
            Reports.Days days = parseDays(request.getFirstDay(), request.getLastDay());
            Reports.Report report = reports.build(incoming.read(), request.getBranch(), days);
            return Blocking.compute(() -> toProto(report));
        });
    }

    @Override
    public void exportBranchReport(ExportBranchReportRequest request, StreamObserver<HttpBody> to) {
        boolean isExcel = request.getFormat() != ExportRequest.Format.CSV;
        ReportTable table = switch (request.getTable()) {
            case AREAS -> ReportTable.AREAS;
            case MONTHS -> ReportTable.MONTHS;
            case LOANS -> ReportTable.LOANS;
            case ROUNDS -> ReportTable.ROUNDS;
            case UNMET_AREAS -> ReportTable.UNMET_AREAS;
            case UNMET_HOURS -> ReportTable.UNMET_HOURS;
            case HOURS, TABLE_UNSPECIFIED, UNRECOGNIZED -> ReportTable.HOURS;
        };
        Replies.send(to, incoming -> {
            Reports.Days days = parseDays(request.getFirstDay(), request.getLastDay());
            Reports.Report report = reports.build(incoming.read(), request.getBranch(), days);
            return Blocking.compute(() -> {
                Language language = reports.language(request.getLanguage());
                return ImportApi.file(
                        isExcel ? new ReportWorkbook(report, language).write(table) : table.toCsv(report, language),
                        isExcel);
            });
        });
    }

    private static Reports.Days parseDays(String first, String last) {
        return new Reports.Days(
                OpeningHoursProtos.parseOptionalDate("first_day", first),
                OpeningHoursProtos.parseOptionalDate("last_day", last));
    }

    private static BranchReport toProto(Reports.Report report) {
        var message = BranchReport.newBuilder()
                .setBranch(report.branch())
                .setFirstDay(report.first().toString())
                .setLastDay(report.last().toString())
                .addAllAreas(report.areas().stream().map(ReportApi::toProto).toList())
                .addAllMonths(report.months().stream().map(ReportApi::toProto).toList())
                .addAllLoans(report.loans().stream().map(ReportApi::toProto).toList())
                .addAllRounds(report.rounds().stream().map(ReportApi::toProto).toList())
                .addAllUnmetDemand(
                        report.unmetDemand().stream().map(ReportApi::toProto).toList())
                .setSummary(toProto(report.summary()))
                .setNamelessReservations(report.figures().anonymousCount())
                .setIncomplete(report.isIncomplete());
        report.figures()
                .days()
                .forEach((day, minutes) -> message.addDays(DayReport.newBuilder()
                        .setDay(day.toString())
                        .setPastOpenMinutes(minutes.pastOpen())
                        .setUsedMinutes(minutes.used())));
        report.figures()
                .inUse()
                .peak()
                .ifPresent(peak -> message.setPeakSeats(peak.seatCount()).setPeakTime(Convert.timestamp(peak.time())));
        report.groups()
                .forEach(group -> message.addGroups(GroupReport.newBuilder()
                        .setGroup(group.name())
                        .setUsed(group.counts().used())
                        .setUsedMinutes(group.counts().usedMinutes())
                        .setNoShows(group.counts().noShows())));
        return withAttendance(message, report.figures().attendance()).build();
    }

    private static BranchReport.Builder withAttendance(BranchReport.Builder message, Attendance attendance) {
        attendance
                .trials()
                .forEach(trial -> message.addCheckInTrials(CheckInTrial.newBuilder()
                        .setMinutes(Math.toIntExact(trial.limit().toMinutes()))
                        .setFreedMinutes(trial.freed().toMinutes())
                        .setLateCheckIns(trial.late())));
        return message.setPeople(attendance.people())
                .setNoShowPeople(attendance.noShowPeople())
                .setFrequentNoShowPeople(attendance.frequentNoShowPeople());
    }

    private static AreaReport toProto(dlsms.feature.reports.BranchReport.Area area) {
        var message = AreaReport.newBuilder()
                .setArea(area.name())
                .setSeats(area.seats())
                .setReservations(area.reservations())
                .setUsed(area.used())
                .setNoShows(area.noShows())
                .setCancelled(area.cancelled())
                .setOpenMinutes(area.total().open())
                .setReservedMinutes(area.total().reserved())
                .setUsedMinutes(area.total().used())
                .setPastOpenMinutes(area.total().pastOpen())
                .setLentSeats(area.lentSeats())
                .setLentMinutes(area.total().lent())
                .setPastLentMinutes(area.total().pastLent())
                .setNoShowMinutes(area.noShowTime().toMinutes())
                .setNoShowBookedMinutes(area.noShowBookedTime().toMinutes());
        area.reservedSeats().histogram().forEach(length -> message.addMinutesByReservedSeats(length.toMinutes()));
        message.setWaitersTold(area.notifiedCount());
        Stream.of(Proof.values())
                .filter(proof -> area.provenCheckIns(proof) > 0)
                .forEach(proof -> message.putProven(proof.apiName(), area.provenCheckIns(proof)));
        area.medianWait().map(Duration::toMinutes).ifPresent(message::setMedianWaitMinutes);
        area.hours()
                .forEach((hour, minutes) -> message.addHours(HourReport.newBuilder()
                        .setWeekday(hour.day().getValue())
                        .setHour(hour.hour())
                        .setOpenMinutes(minutes.open())
                        .setPastOpenMinutes(minutes.pastOpen())
                        .setLentMinutes(minutes.lent())
                        .setReservedMinutes(minutes.reserved())
                        .setUsedMinutes(minutes.used())));
        return message.build();
    }

    private static RoundReport toProto(RoundCounts counts) {
        return RoundReport.newBuilder()
                .setArea(counts.area())
                .setRounds(counts.rounds())
                .setSeats(counts.seats())
                .setCheckedInSeats(counts.checkedIn())
                .setEmptySeats(counts.empty())
                .setUnreservedSeats(counts.unreserved())
                .build();
    }

    private static UnmetDemandReport toProto(UnmetDemand demand) {
        var message = UnmetDemandReport.newBuilder()
                .setArea(demand.area())
                .setRequests(demand.requests())
                .setPeakRequests(demand.peak())
                .setAdditionalSeats(demand.additionalSeats());
        demand.requestsByHour()
                .forEach((hour, requests) -> message.addHoursBuilder()
                        .setWeekday(hour.day().getValue())
                        .setHour(hour.hour())
                        .setRequests(requests));
        return message.build();
    }

    private static LoanReport toProto(LoanCounts figures) {
        return LoanReport.newBuilder()
                .setKind(LoanPlace.Kind.valueOf(figures.kind().name()))
                .setPlaces(figures.placeCount())
                .setLent(figures.lentCount())
                .setOutOfOrder(figures.outOfOrderCount())
                .setOverdueKeys(figures.overdueKeyCount())
                .build();
    }

    private static UseSummary toProto(dlsms.feature.reports.UseSummary summary) {
        var message = UseSummary.newBuilder()
                .setFirstDay(summary.first().toString())
                .setLastDay(summary.last().toString())
                .setOpenDays(summary.openDays())
                .setPastOpenMinutes(summary.openMinutes())
                .setPastLentMinutes(summary.lentMinutes())
                .setUsedMinutes(summary.usedMinutes())
                .setPeakSeats(summary.peakSeats())
                .setReservations(summary.reservations())
                .setUsed(summary.used())
                .setNoShows(summary.noShows())
                .setCancelled(summary.cancelled());
        summary.occupancyPercent().ifPresent(message::setOccupancyPercent);
        return message.build();
    }
}
