package dlsms.server;

import dlsms.feature.account.Access;
import dlsms.feature.account.AccountApi;
import dlsms.feature.account.AccountEndApi;
import dlsms.feature.audit.AuditApi;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.audit.SeatStays;
import dlsms.feature.audit.SeatVisitors;
import dlsms.feature.cluster.Backups;
import dlsms.feature.cluster.OperatorApi;
import dlsms.feature.cluster.Upkeep;
import dlsms.feature.imports.HoursImports;
import dlsms.feature.imports.ImportApi;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.ReservationImports;
import dlsms.feature.loans.AllocationApi;
import dlsms.feature.loans.LoanApi;
import dlsms.feature.messages.MessageApi;
import dlsms.feature.messages.MessageQueueApi;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.notices.NoticeApi;
import dlsms.feature.presence.PresenceApi;
import dlsms.feature.privacy.Installation;
import dlsms.feature.privacy.PrivacyApi;
import dlsms.feature.reports.ReportApi;
import dlsms.feature.reservations.ReservationApi;
import dlsms.feature.reservations.RoomApi;
import dlsms.feature.reservations.WaitlistApi;
import dlsms.feature.seats.SeatApi;
import dlsms.feature.seats.SeatFeed;
import dlsms.feature.settings.BookingRulesApi;
import dlsms.feature.settings.LibraryApi;
import dlsms.feature.settings.OpeningHoursApi;
import io.grpc.BindableService;
import java.util.List;

/** The API of today: the services of package {@code dlsms.v1} in proto/. */
public final class V1 {

    private V1() {}

    public static List<BindableService> services(
            UseCases useCases,
            Upkeep upkeep,
            Backups backups,
            Access access,
            SeatFeed feed,
            AuditLog audit,
            MessageQueues queues) {
        var stays = new SeatStays(new SeatVisitors(useCases.gateway()), audit);
        return List.of(
                new AccountApi(access),
                new AccountEndApi(useCases.gateway()),
                new LibraryApi(useCases.places()),
                new SeatApi(useCases.seats(), useCases.places(), feed, useCases.notices()),
                new ReservationApi(
                        useCases.gateway(), useCases.reservations(), useCases.calendars(), access.accounts()),
                new RoomApi(useCases.rooms(), useCases.reservations(), access.accounts()),
                new LoanApi(useCases.loans(), access.accounts()),
                new AllocationApi(useCases.allocations(), access.accounts()),
                new PresenceApi(
                        useCases.gateway(), useCases.screens(), useCases.gates(), useCases.reservations(), access),
                new WaitlistApi(useCases.waitlist(), access.accounts()),
                new NoticeApi(useCases.noticeList(), access.accounts()),
                new MessageApi(
                        useCases.messageSettings(),
                        useCases.pushSubscriptions(),
                        useCases.linkedActions(),
                        access.accounts()),
                new MessageQueueApi(queues),
                new BookingRulesApi(useCases.bookingSettings(), useCases.ruleTrials()),
                new OpeningHoursApi(useCases.openingSettings()),
                new ImportApi(
                        new Imports(useCases.gateway()),
                        new HoursImports(useCases.gateway()),
                        new ReservationImports(useCases.gateway())),
                new ReportApi(useCases.reports()),
                new AuditApi(audit, stays, access.accounts(), useCases.gateway()::now),
                new OperatorApi(upkeep, backups, access.tokens().prints()));
    }

    /** The service about personal data, which needs the node's options. */
    public static BindableService privacy(UseCases useCases, AuditLog audit, Access access, Installation installation) {
        return new PrivacyApi(useCases.gateway(), useCases.noticeList(), audit, access.accounts(), installation);
    }
}
