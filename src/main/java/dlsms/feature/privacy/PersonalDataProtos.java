package dlsms.feature.privacy;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatReport;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.AccountApi;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.loans.AllocationProtos;
import dlsms.feature.loans.LoanProtos;
import dlsms.feature.messages.MessageQueueApi;
import dlsms.feature.notices.NoticeApi;
import dlsms.feature.reservations.DailyDrawApi;
import dlsms.feature.reservations.ReservationProtos;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.WaitlistApi;
import dlsms.integration.projection.PersonalAuditRow;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.CountedCharge;
import dlsms.wire.v1.CountedUse;
import dlsms.wire.v1.GatePassage;
import dlsms.wire.v1.KeepingPeriods;
import dlsms.wire.v1.LinkedIdentity;
import dlsms.wire.v1.NotifiedBrowser;
import dlsms.wire.v1.PastPause;
import dlsms.wire.v1.PersonalAnnouncement;
import dlsms.wire.v1.PersonalAuditEntry;
import dlsms.wire.v1.PersonalData;
import dlsms.wire.v1.ReportedReservation;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;

/** Converts the data stored about a person to an API message, leaving out secrets and other people's data. */
final class PersonalDataProtos {

    private PersonalDataProtos() {}

    static PersonalData of(PersonalDataExports.Export export, Instant now) {
        PersonalDataCollector.PersonalRecords records = export.records();
        var data = PersonalData.newBuilder()
                .setCreateTime(Convert.timestamp(now))
                .setAccount(AccountApi.user(records.user()))
                .setHasPassword(!records.user().passwordHash().isEmpty())
                .setKeeping(retentionPeriods(records.retention()));
        addAccountDetails(data, records.user().details());
        addHistory(data, records.user().details().history());
        addReservations(data, records);
        records.describedSeats().forEach(seat -> addReportDescription(data, seat));
        addLoans(data, records.lending());
        addMessages(data, records);
        addAudit(data, export.audit());
        return data.build();
    }

    static KeepingPeriods retentionPeriods(RetentionPeriods periods) {
        return KeepingPeriods.newBuilder()
                .setRetentionDays(periods.retentionDays())
                .setKeepNamesDays(periods.namesDays())
                .setUnusedAccountMonths(periods.unusedMonths())
                .build();
    }

    private static void addAccountDetails(PersonalData.Builder data, AccountDetails details) {
        details.signInCode().ifPresent(code -> data.setCodeExpireTime(Convert.timestamp(code.expiresAt())));
        details.signedOutTime().map(Convert::timestamp).ifPresent(data::setSignOutTime);
        details.access()
                .endedSessions()
                .signIns()
                .forEach(signIn -> data.addEndedSessionTimes(Convert.timestamp(signIn)));
        details.access()
                .security()
                .revokedSessions()
                .sessions()
                .forEach(each -> data.addEndedSessionTimes(Convert.timestamp(each.signIn())));
        details.identities()
                .forEach(identity -> data.addIdentities(
                        LinkedIdentity.newBuilder().setIssuer(identity.issuer()).setSubject(identity.subject())));
        details.subscriptions()
                .forEach(browser -> data.addPushSubscriptions(NotifiedBrowser.newBuilder()
                        .setPushService(URI.create(browser.endpoint()).getHost())
                        .setCreateTime(Convert.timestamp(browser.created()))));
    }

    private static void addHistory(PersonalData.Builder data, AccountHistory history) {
        history.lifecycle().lastUsed().map(Convert::timestamp).ifPresent(data::setUseTime);
        addDrawPriority(data, history.drawPriority());
        history.problemReportTimes().stream().map(Convert::timestamp).forEach(data::addProblemReportTimes);
        history.missedMeetings()
                .forEach(meeting -> data.addMissedMeetingsBuilder()
                        .setReservationId(meeting.id().value())
                        .setEndTime(Convert.timestamp(meeting.end())));
        history.formerGroups()
                .forEach(former -> data.addFormerGroupsBuilder()
                        .setGroup(former.group())
                        .setEndTime(Convert.timestamp(former.until())));
        data.setEndedByStaff(history.lifecycle().endedByStaff());
        Stream.concat(
                        history.pauses().stream(),
                        history.localPenalties().stream().flatMap(each -> each.pauses().stream()))
                .forEach(suspension -> data.addPauses(PastPause.newBuilder()
                        .setStartTime(Convert.timestamp(suspension.start()))
                        .setEndTime(Convert.timestamp(suspension.end()))));
        Stream.concat(
                        history.suspensionCauses().stream(),
                        history.localPenalties().stream().flatMap(each -> each.suspensionCauses().stream()))
                .map(Convert::timestamp)
                .forEach(data::addPausedForTimes);
        history.charges()
                .forEach(charge -> data.addCharges(CountedCharge.newBuilder()
                        .setFirstId(charge.stay().value())
                        .setSeatId(charge.seat().value())
                        .setStartTime(Convert.timestamp(charge.slot().start()))
                        .setEndTime(Convert.timestamp(charge.slot().end()))
                        .setAsGuest(charge.asGuest())));
        for (PeriodUsage usage : history.uses()) {
            if (!usage.unattributed().equals(PeriodUsage.Amount.NONE)) {
                data.addUses(toCountedUse(usage, PeriodUsage.Bucket.withoutWeekday(Scope.ALL), usage.unattributed()));
            }
            usage.buckets().forEach((bucket, amount) -> data.addUses(toCountedUse(usage, bucket, amount)));
        }
        history.passage()
                .ifPresent(passage -> data.setPassage(GatePassage.newBuilder()
                        .setBranch(passage.branch())
                        .setTime(Convert.timestamp(passage.time()))
                        .setNumber(passage.number())
                        .setEntered(passage.entered())));
    }

    private static void addDrawPriority(PersonalData.Builder data, DrawPriority priority) {
        data.setDrawLosses(priority.totalLosses()).setAccessibleDrawLosses(priority.accessibleLosses());
        priority.spent()
                .forEach(spent -> data.addSpentDrawLossesBuilder()
                        .setFirstId(spent.stay().value())
                        .setLosses(spent.losses() + spent.accessibleLosses())
                        .setAccessibleLosses(spent.accessibleLosses())
                        .setReturned(spent.isRefunded()));
    }

    private static CountedUse toCountedUse(PeriodUsage usage, PeriodUsage.Bucket bucket, PeriodUsage.Amount amount) {
        return CountedUse.newBuilder()
                .setPeriod(usage.period().name().toLowerCase(Locale.ROOT))
                .setFirstDay(usage.firstDay().toString())
                .setBranch(bucket.area().branch())
                .setArea(bucket.area().area())
                .setWeekday(bucket.weekday().map(DayOfWeek::name).orElse(""))
                .setMinutes(amount.minutes())
                .setReservations(amount.reservations())
                .build();
    }

    private static void addReservations(PersonalData.Builder data, PersonalDataCollector.PersonalRecords records) {
        for (Reservations.Detail detail : records.reservations().details()) {
            data.addReservations(ReservationProtos.of(detail));
            detail.reservation()
                    .details()
                    .emptyReport()
                    .ifPresent(report -> data.addEmptySeatReports(ReportedReservation.newBuilder()
                            .setReservationId(detail.reservation().number())
                            .setTime(Convert.timestamp(report.time()))
                            .setCameBack(!report.isOpen())));
        }
        records.invitations()
                .details()
                .forEach(detail -> data.addInvitations(
                        ReservationProtos.forGuest(detail, records.user().id())));
        Stream.concat(records.reservations().details().stream(), records.invitations().details().stream())
                .map(Reservations.Detail::reservation)
                .filter(room -> room.party().present().contains(records.user().id()))
                .forEach(room -> data.addPresentReservationIds(room.number()));
        records.reservations().details().stream()
                .flatMap(detail -> detail.reservation().details().stay().lastArrival().stream())
                .map(Convert::timestamp)
                .forEach(data::addLastArrivalTimes);
        records.waitlist().stream().map(WaitlistApi::entry).forEach(data::addWaitlistEntries);
        records.drawEntries().stream().map(DailyDrawApi::entry).forEach(data::addDrawEntries);
        if (!records.reservations().isComplete()) {
            data.addIncomplete("reservations");
        }
        if (!records.invitations().isComplete()) {
            data.addIncomplete("invitations");
        }
    }

    private static void addReportDescription(PersonalData.Builder data, Seat seat) {
        SeatReport report = seat.details().report().orElseThrow();
        data.addReportDescriptionsBuilder()
                .setSeatId(seat.number())
                .setDescription(report.description())
                .setEndTime(Convert.timestamp(report.period().end()));
    }

    private static void addLoans(PersonalData.Builder data, PersonalDataCollector.LoanRecords loanRecords) {
        loanRecords.loans().stream().map(LoanProtos::of).forEach(data::addLoans);
        loanRecords.applications().stream().map(AllocationProtos::of).forEach(data::addApplications);
        if (!loanRecords.isComplete()) {
            data.addIncomplete("applications");
        }
    }

    private static void addMessages(PersonalData.Builder data, PersonalDataCollector.PersonalRecords records) {
        UserId user = records.user().id();
        records.notices().stream().map(NoticeApi::notice).forEach(data::addNotices);
        records.messages().stream().map(MessageQueueApi::message).forEach(data::addWaitingMessages);
        records.announcements()
                .forEach(announcement -> data.addAnnouncements(PersonalAnnouncement.newBuilder()
                        .setTime(Convert.timestamp(announcement.time()))
                        .setReason(announcement.reason())
                        .setTold(announcement.told().contains(user))));
    }

    private static void addAudit(PersonalData.Builder data, AuditLog.PersonalRows audit) {
        data.setHasAuditLog(audit.isInPostgres());
        for (PersonalAuditRow row : audit.rows().rows()) {
            data.addAuditEntries(PersonalAuditEntry.newBuilder()
                    .setCreateTime(Convert.timestamp(row.time()))
                    .setEvent(row.event())
                    .setBy(row.actorKind().name().toLowerCase(Locale.ROOT))
                    .setText(row.change())
                    .setReason(row.reason()));
        }
        if (!audit.rows().isComplete()) {
            data.addIncomplete("audit_entries");
        }
    }
}
