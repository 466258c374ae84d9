package dlsms.core.seat.command;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.LocalName;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Level;
import java.util.Optional;

/**
 * Says which {@link Behaviour} each command needs. A node stops on a command that it doesn't know, and ignores a field
 * that it doesn't know, so a command with a newer field needs that field's behaviour. The newest is tested first.
 */
final class CommandLevels {

    private CommandLevels() {}

    static Level of(SeatCommand command) {
        return switch (command) {
            case SeatCommand.InitializeCluster _,
                    SeatCommand.RaiseLevel _,
                    SeatCommand.Register _,
                    SeatCommand.AddSeat _,
                    SeatCommand.Cancel _,
                    SeatCommand.LeaveWaitlist _,
                    SeatCommand.Notify _,
                    SeatCommand.Tick _,
                    SeatCommand.SetRetention _,
                    SeatCommand.DropHistory _,
                    SeatCommand.Operation _ -> Level.OLDEST;
            case SeatCommand.Reserve reserve ->
                needs(reserve.party())
                        .map(Behaviour::level)
                        .orElse(reserve.late() ? Behaviour.LATE_RESERVATIONS_REFUSED.level() : Level.OLDEST);
            case SeatCommand.CheckIn checkIn ->
                checkIn.proof().isPresent() ? Behaviour.PRESENCE_PROOFS.level() : Level.OLDEST;
            case SeatCommand.JoinWaitlist join when !join.area().isEmpty() -> Behaviour.WAITLIST_FOR_AREAS.level();
            case SeatCommand.JoinWaitlist join ->
                join.end().isPresent() ? Behaviour.WAITLIST_TIME_SPANS.level() : Level.OLDEST;
            case SeatCommand.ReserveSeveral several ->
                needs(several.party())
                        .orElse(Behaviour.SEVERAL_RESERVATIONS_AT_ONCE)
                        .level();
            case SeatCommand.ReserveAny _ -> Behaviour.ANY_SEAT_REQUESTS.level();
            case SeatCommand.SitDown sitDown when sitDown.proof().isPresent() -> Behaviour.PRESENCE_PROOFS.level();
            case SeatCommand.SitDown _ -> Behaviour.WALK_INS.level();
            case SeatCommand.Move move when move.proof().isPresent() -> Behaviour.PRESENCE_PROOFS.level();
            case SeatCommand.Move move when move.time().isPresent() -> Behaviour.MOVES_TO_ANOTHER_TIME.level();
            case SeatCommand.Move _, SeatCommand.StepAway _, SeatCommand.ChangeEnd _, SeatCommand.End _ ->
                Behaviour.STAY_CHANGES.level();
            case SeatCommand.ReportProblem _ -> Behaviour.PROBLEM_REPORTS.level();
            case SeatCommand.EndSeatReport _ -> Behaviour.SEAT_REPORTS.level();
            case SeatCommand.Undo _ -> Behaviour.UNDO.level();
            case SeatCommand.ChangeSeat change -> change.change().since();
            case SeatCommand.ImportSeats _ -> Behaviour.SEAT_DETAILS.level();
            case SeatCommand.SetBookingRules rules -> needs(rules).level();
            case SeatCommand.SetOpeningHours _, SeatCommand.RenewTimeZone _ -> Behaviour.OPENING_HOURS.level();
            case SeatCommand.ChangePlace change -> needs(change).level();
            case SeatCommand.SetPicture _ -> Behaviour.PICTURES.level();
            case SeatCommand.SetTexts _ -> Behaviour.OWN_TEXTS.level();
            case SeatCommand.LinkPerson link when link.told().assignment().isPresent() -> Behaviour.STAFF_ROLES.level();
            case SeatCommand.LinkPerson _ -> Behaviour.UNIVERSITY_IDENTITIES.level();
            case SeatCommand.ChangeUser change -> change.change().since();
            case SeatCommand.SetPassword set when !set.proof().isEmpty() -> Behaviour.CREDENTIAL_ORIGINS.level();
            case SeatCommand.SetPassword _, SeatCommand.SetCode _, SeatCommand.EraseUser _, SeatCommand.ImportUsers _ ->
                Behaviour.ACCOUNT_MANAGEMENT.level();
            case SeatCommand.SignOut _ -> Behaviour.SIGN_OUT_EVERYWHERE.level();
            case SeatCommand.SetTimeBack _ -> Behaviour.CLOCK_SET_BACK.level();
            case SeatCommand.OfFeature feature -> needs(feature).level();
        };
    }

    private static Behaviour needs(SeatCommand.OfFeature command) {
        return switch (command) {
            case SeatCommand.ChooseMessages choice
            when choice.pageLanguage().isPresent() -> Behaviour.FALLBACK_LANGUAGES;
            case SeatCommand.ChooseMessages choice when choice.withoutPassword() -> Behaviour.PASSWORD_RESETS;
            case MessagingCommand.SetWebhook(Webhook webhook)
            when webhook.extraKinds().stream().anyMatch(PersonalNotice.Kind::isAboutDisplacedRequest) ->
                Behaviour.DISPLACED_REQUESTS;
            case MessagingCommand.SetWebhook(Webhook webhook) when hasOptions(webhook) -> Behaviour.WEBHOOK_OPTIONS;
            case SeatCommand.OwnMessages _, MessagingCommand _ -> Behaviour.MESSAGES;
            case PresenceCommand _ -> Behaviour.PRESENCE_PROOFS;
            case PartyCommand.AnswerInvitation answer when answer.wholeSeries() -> Behaviour.RESERVATION_SERIES;
            case PartyCommand.DecideApproval decision when decision.wholeSeries() -> Behaviour.RESERVATION_SERIES;
            case PartyCommand _ -> Behaviour.GROUP_ROOMS;
            case ImportReservations list ->
                list.isPlainHistory() ? Behaviour.HISTORY_IMPORTS : Behaviour.FULL_RESERVATION_IMPORTS;
            case NamesCommand _ -> Behaviour.ANONYMOUS_TOTALS;
            case AccountCommand _ -> Behaviour.ACCOUNT_REMOVAL;
            case CredentialCommand.IssueKey _ -> Behaviour.CREDENTIAL_ORIGINS;
            case CredentialCommand _ -> Behaviour.SECOND_FACTORS;
            case PrivacyCommand.EndSession end when end.until().isPresent() -> Behaviour.SESSION_REVOCATION;
            case PrivacyCommand.RenewCalendar _, PrivacyCommand.EndSession _ -> Behaviour.INDIVIDUAL_REVOCATION;
            case PrivacyCommand.NoteExport _ -> Behaviour.AUDITED_EXPORTS;
            case PrivacyCommand.SetTerms set when !set.translations().isEmpty() -> Behaviour.TRANSLATED_TERMS;
            case PrivacyCommand.AcceptTerms accept when !accept.language().isEmpty() -> Behaviour.TRANSLATED_TERMS;
            case PrivacyCommand.SetTerms _, PrivacyCommand.AcceptTerms _ -> Behaviour.TERMS_OF_USE;
            case ImportLoans _ -> Behaviour.LOAN_IMPORTS;
            case LendingCommand _ -> Behaviour.LOANS;
            case DrawCommand _ -> Behaviour.DAILY_DRAWS;
        };
    }

    private static Optional<Behaviour> needs(PartyWish party) {
        if (!party.roomAnswer().isEmpty()) {
            return Optional.of(Behaviour.ROOM_QUESTIONS);
        }
        return party.isAlone() ? Optional.empty() : Optional.of(Behaviour.GROUP_ROOMS);
    }

    private static Behaviour needs(SeatCommand.SetBookingRules rules) {
        if (!rules.terms().weekdays().isEmpty()) {
            return Behaviour.WEEKDAY_RULES;
        }
        if (rules.values().containsKey(BookingRule.LIMITS_FOR_DESK_STAFF)) {
            return Behaviour.DESK_STAFF_LIMITS;
        }
        if (BookingRule.includeFurtherRules(rules.values())
                || BookingRule.includeFurtherRules(rules.terms().texts())) {
            return Behaviour.FURTHER_BOOKING_RULES;
        }
        if (!rules.terms().equals(RuleTerms.NONE)) {
            return Behaviour.RULE_TERMS;
        }
        return BookingRule.areBasic(rules.values()) ? Behaviour.BOOKING_RULES : Behaviour.EXTENDED_BOOKING_RULES;
    }

    private static Behaviour needs(SeatCommand.ChangePlace place) {
        if (place.change().library().containsKey(LibraryDetail.DEFAULT_LANGUAGE)) {
            return Behaviour.FALLBACK_LANGUAGES;
        }
        if (!LocalName.others(place.change().localNames()).isEmpty()) {
            return Behaviour.PLACE_NAMES_IN_ANY_LANGUAGE;
        }
        if (!place.change().localNames().isEmpty()) {
            return Behaviour.TRANSLATED_PLACE_NAMES;
        }
        return place.scope().branch().isEmpty() ? Behaviour.LIBRARY_DETAILS : Behaviour.PLACE_DETAILS;
    }

    private static boolean hasOptions(Webhook webhook) {
        return !webhook.extraKinds().isEmpty()
                || webhook.ownActions()
                || !webhook.token().isEmpty();
    }
}
