package dlsms.server;

import dlsms.core.model.value.MessageChannel;
import dlsms.feature.loans.Allocations;
import dlsms.feature.loans.Loans;
import dlsms.feature.messages.MessageSettings;
import dlsms.feature.messages.links.LinkedActions;
import dlsms.feature.messages.mail.EmailCodeSender;
import dlsms.feature.messages.push.NotificationSender;
import dlsms.feature.messages.push.PushSubscriptions;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.notices.NoticeList;
import dlsms.feature.presence.Gates;
import dlsms.feature.presence.Screens;
import dlsms.feature.reports.Reports;
import dlsms.feature.reservations.PersonalCalendars;
import dlsms.feature.reservations.ReservationList;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.reservations.Rooms;
import dlsms.feature.reservations.Waitlist;
import dlsms.feature.seats.SeatList;
import dlsms.feature.seats.Seats;
import dlsms.feature.settings.BookingSettings;
import dlsms.feature.settings.OpeningSettings;
import dlsms.feature.settings.Places;
import dlsms.feature.settings.RuleTrials;
import dlsms.integration.cache.AnswerCache;
import dlsms.service.Gateway;
import java.net.URI;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The student and staff use cases. Each method's {@code MethodRule} decides who may call it; ownership checks are left
 * to the use cases and the rules.
 */
public record UseCases(
        Gateway gateway,
        Seats seats,
        Places places,
        Reservations reservations,
        PersonalCalendars calendars,
        ReservationList reservationList,
        Waitlist waitlist,
        NoticeFeed notices,
        NoticeList noticeList,
        MessageSettings messageSettings,
        PushSubscriptions pushSubscriptions,
        LinkedActions linkedActions,
        BookingSettings bookingSettings,
        RuleTrials ruleTrials,
        OpeningSettings openingSettings,
        Reports reports,
        Rooms rooms,
        Loans loans,
        Allocations allocations,
        Screens screens,
        Gates gates) {

    /**
     * @param cache the seat list cache
     * @param notices must be closed by the caller
     * @param emailCodeSender empty if email is not configured
     * @param notificationSender empty if push notifications are not configured
     */
    public static UseCases of(
            Gateway gateway,
            AnswerCache<SeatList> cache,
            NoticeFeed notices,
            Optional<EmailCodeSender> emailCodeSender,
            Optional<NotificationSender> notificationSender) {
        return of(gateway, cache, notices, emailCodeSender, notificationSender, Optional.empty());
    }

    /** @param site the base URL of the web pages */
    public static UseCases of(
            Gateway gateway,
            AnswerCache<SeatList> cache,
            NoticeFeed notices,
            Optional<EmailCodeSender> emailCodeSender,
            Optional<NotificationSender> notificationSender,
            Optional<URI> site) {
        NoticeList noticeList = notices.list();
        var reservations = new Reservations(gateway);
        var places = new Places(gateway);
        return new UseCases(
                gateway,
                new Seats(gateway, cache),
                places,
                reservations,
                new PersonalCalendars(gateway, reservations, places, site),
                new ReservationList(gateway),
                new Waitlist(gateway),
                notices,
                noticeList,
                new MessageSettings(gateway, emailCodeSender),
                new PushSubscriptions(gateway, notificationSender),
                new LinkedActions(gateway),
                new BookingSettings(gateway),
                new RuleTrials(gateway),
                new OpeningSettings(gateway),
                new Reports(gateway, noticeList),
                new Rooms(gateway),
                new Loans(gateway),
                new Allocations(gateway),
                new Screens(gateway),
                new Gates(gateway));
    }

    /** Returns the channels through which this node sends messages to people. */
    Set<MessageChannel> messageChannels() {
        Set<MessageChannel> channels = EnumSet.noneOf(MessageChannel.class);
        if (messageSettings.sendsMail()) {
            channels.add(MessageChannel.MAIL);
        }
        if (pushSubscriptions.isEnabled()) {
            channels.add(MessageChannel.PHONE);
        }
        return channels;
    }
}
