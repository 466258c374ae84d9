package dlsms.server;

import dlsms.core.model.value.MessageChannel;
import dlsms.feature.account.Access;
import dlsms.feature.account.AccountApi;
import dlsms.feature.account.AccountEndApi;
import dlsms.feature.account.PasswordResets;
import dlsms.feature.account.Terms;
import dlsms.feature.account.TermsApi;
import dlsms.feature.audit.AuditApi;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.audit.SeatStays;
import dlsms.feature.audit.SeatVisitors;
import dlsms.feature.cluster.Backups;
import dlsms.feature.cluster.OperatorApi;
import dlsms.feature.cluster.OperatorServices;
import dlsms.feature.doctor.Doctor;
import dlsms.feature.doctor.DoctorApi;
import dlsms.feature.imports.ImportApi;
import dlsms.feature.imports.MissingUserFinder;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.loans.AllocationApi;
import dlsms.feature.loans.LoanApi;
import dlsms.feature.messages.MessageApi;
import dlsms.feature.messages.MessageQueueApi;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.messages.delivery.MessageExamples;
import dlsms.feature.notices.NoticeApi;
import dlsms.feature.overview.OverviewApi;
import dlsms.feature.overview.Overviews;
import dlsms.feature.presence.PresenceApi;
import dlsms.feature.presence.RoundApi;
import dlsms.feature.privacy.PrivacyApi;
import dlsms.feature.reports.ReportApi;
import dlsms.feature.reservations.ChangeLists;
import dlsms.feature.reservations.DailyDrawApi;
import dlsms.feature.reservations.DailyDraws;
import dlsms.feature.reservations.ReservationApi;
import dlsms.feature.reservations.ReservationChangeApi;
import dlsms.feature.reservations.RoomApi;
import dlsms.feature.reservations.SuggestionApi;
import dlsms.feature.reservations.WaitlistApi;
import dlsms.feature.seats.PictureApi;
import dlsms.feature.seats.Pictures;
import dlsms.feature.seats.PublicRoomTimes;
import dlsms.feature.seats.SeatApi;
import dlsms.feature.seats.SeatFeed;
import dlsms.feature.settings.BookingRulesApi;
import dlsms.feature.settings.LibraryApi;
import dlsms.feature.settings.LibraryTexts;
import dlsms.feature.settings.OpeningHoursApi;
import dlsms.feature.settings.TextApi;
import dlsms.net.gate.Gate;
import dlsms.original.OriginalApi;
import dlsms.server.config.ServerConfig;
import dlsms.service.Gateway;
import dlsms.service.grpc.GrpcApi;
import io.grpc.BindableService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Creates each feature's gRPC service and injects the use cases it needs. */
public record ApiServices(
        UseCases useCases,
        OperatorServices upkeep,
        Backups backups,
        Access access,
        SeatFeed feed,
        AuditLog audit,
        MessageQueues queues,
        Doctor doctor) {

    public GrpcApi api(Gate gate, ServerConfig config) {
        var services = new ArrayList<>(OriginalApi.services(
                useCases.seats(),
                useCases.reservations(),
                useCases.reservationList(),
                useCases.waitlist(),
                useCases.notices(),
                upkeep,
                backups,
                access));
        services.addAll(createV1Services(useCases.gateway(), gate, config));
        return new GrpcApi(access.guard(), useCases.gateway(), gate, services, OriginalApi.probe(upkeep.probe()));
    }

    private List<BindableService> createV1Services(Gateway gateway, Gate gate, ServerConfig config) {
        var imports = new ImportQueue(gateway, gate.permits());
        Set<MessageChannel> channels = useCases.messageChannels();
        return List.of(
                new AccountApi(
                        access,
                        new PasswordResets(
                                gateway, access, useCases.messageSettings().resetCodeSender())),
                new TermsApi(new Terms(gateway)),
                new AccountEndApi(gateway, new MissingUserFinder(imports)),
                new LibraryApi(useCases.places()),
                new PictureApi(new Pictures(gateway), gate.permits()),
                new TextApi(new LibraryTexts(gateway)),
                new SeatApi(
                        useCases.seats(),
                        useCases.places(),
                        feed,
                        useCases.notices(),
                        new PublicRoomTimes(gateway),
                        channels),
                new ReservationApi(
                        gateway, useCases.reservations(), useCases.rooms(), useCases.calendars(), access.accounts()),
                new ReservationChangeApi(new ChangeLists(gateway, useCases.reservations()), channels),
                new SuggestionApi(gateway, useCases.reservations()),
                new RoomApi(useCases.rooms(), useCases.reservations(), access.accounts()),
                new DailyDrawApi(new DailyDraws(gateway), useCases.rooms(), access.accounts()),
                new LoanApi(useCases.loans(), access.accounts(), channels),
                new AllocationApi(useCases.allocations(), access.accounts(), channels),
                new PresenceApi(gateway, useCases.screens(), useCases.gates(), useCases.reservations(), access),
                new RoundApi(gateway),
                new WaitlistApi(useCases.waitlist(), access.accounts()),
                new NoticeApi(useCases.noticeList(), access.accounts()),
                new OverviewApi(
                        new Overviews(gateway, useCases.noticeList()), useCases.pushSubscriptions(), access.accounts()),
                new MessageApi(
                        useCases.messageSettings(),
                        useCases.pushSubscriptions(),
                        useCases.linkedActions(),
                        new MessageExamples(gateway, config.externalServices().site()),
                        access),
                new MessageQueueApi(queues, channels.contains(MessageChannel.PHONE)),
                new BookingRulesApi(useCases.bookingSettings(), useCases.ruleTrials()),
                new OpeningHoursApi(useCases.openingSettings(), channels),
                new ImportApi(
                        gateway,
                        imports,
                        useCases.noticeList()::usersNotifiedOfLoanEnd,
                        access.logIns().signInMethods().isStrict(),
                        channels),
                new ReportApi(useCases.reports()),
                new PrivacyApi(gateway, useCases.noticeList(), audit, access.accounts(), Installations.of(config)),
                new AuditApi(audit, new SeatStays(new SeatVisitors(gateway), audit), access.accounts(), gateway::now),
                new DoctorApi(doctor),
                new OperatorApi(upkeep, backups, access.tokens().fingerprints()));
    }
}
