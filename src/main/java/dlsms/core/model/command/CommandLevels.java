package dlsms.core.model.command;

import dlsms.core.model.BookingRule;
import dlsms.core.model.LibraryDetail;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PlaceNameField;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.Webhook;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Determines which {@link Behaviour} each command needs. If a command uses several behaviours, the newest one decides,
 * so it is checked first.
 *
 * <p>An older node stops on an unknown command but silently ignores an unknown field, and could then compute a
 * different result. A command that sets a newer field therefore needs the behaviour that introduced the field.
 */
final class CommandLevels {

    private CommandLevels() {}

    static Level of(LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.InitializeCluster _,
                    LibraryCommand.RaiseLevel _,
                    LibraryCommand.Register _,
                    LibraryCommand.AddSeat _,
                    LibraryCommand.Cancel _,
                    LibraryCommand.LeaveWaitlist _,
                    LibraryCommand.Notify _,
                    LibraryCommand.Tick _,
                    LibraryCommand.SetRetention _,
                    LibraryCommand.DropHistory _,
                    LibraryCommand.Operation _ -> Level.OLDEST;
            case LibraryCommand.Reserve reserve ->
                requiredBehaviour(reserve.party())
                        .map(Behaviour::level)
                        .orElse(reserve.late() ? Behaviour.LATE_RESERVATIONS_REFUSED.level() : Level.OLDEST);
            case LibraryCommand.CheckIn checkIn ->
                checkIn.proof().isPresent() ? Behaviour.PRESENCE_PROOFS.level() : Level.OLDEST;
            case LibraryCommand.JoinWaitlist join when join.keepsPosition() -> Behaviour.STANDING_OFFERS.level();
            case LibraryCommand.JoinWaitlist join when !join.area().isEmpty() -> Behaviour.WAITLIST_FOR_AREAS.level();
            case LibraryCommand.JoinWaitlist join ->
                join.end().isPresent() ? Behaviour.WAITLIST_TIME_SPANS.level() : Level.OLDEST;
            case LibraryCommand.ReserveSeveral several ->
                requiredBehaviour(several.party())
                        .orElse(Behaviour.SEVERAL_RESERVATIONS_AT_ONCE)
                        .level();
            case LibraryCommand.ReserveAny any
            when hasOwn(any.criteria().features()) -> Behaviour.OWN_SEAT_FEATURES.level();
            case LibraryCommand.ReserveAny _ -> Behaviour.ANY_SEAT_REQUESTS.level();
            case LibraryCommand.SitDown sitDown when sitDown.proof().isPresent() -> Behaviour.PRESENCE_PROOFS.level();
            case LibraryCommand.SitDown _ -> Behaviour.WALK_INS.level();
            case LibraryCommand.Move move when move.proof().isPresent() -> Behaviour.PRESENCE_PROOFS.level();
            case LibraryCommand.Move move when move.time().isPresent() -> Behaviour.MOVES_TO_ANOTHER_TIME.level();
            case LibraryCommand.Move _, LibraryCommand.StepAway _, LibraryCommand.ChangeEnd _, LibraryCommand.End _ ->
                Behaviour.STAY_CHANGES.level();
            case LibraryCommand.ReportProblem report ->
                (report.description().isEmpty() ? Behaviour.PROBLEM_REPORTS : Behaviour.REPORT_DESCRIPTIONS).level();
            case LibraryCommand.EndSeatReport _ -> Behaviour.SEAT_REPORTS.level();
            case LibraryCommand.Undo _ -> Behaviour.UNDO.level();
            case LibraryCommand.ChangeSeat change
            when !change.furtherSeats().isEmpty() -> Behaviour.SEVERAL_SEATS_AT_ONCE.level();
            case LibraryCommand.ChangeSeat change -> change.change().requiredLevel();
            case LibraryCommand.ImportSeats(List<LibraryCommand.SeatRow> rows)
            when rows.stream().anyMatch(row -> hasOwn(row.change().features().keySet())) ->
                Behaviour.OWN_SEAT_FEATURES.level();
            case LibraryCommand.ImportSeats _ -> Behaviour.SEAT_DETAILS.level();
            case LibraryCommand.SetBookingRules rules ->
                requiredBehaviour(rules).level();
            case LibraryCommand.SetOpeningHours _, LibraryCommand.RenewTimeZone _ -> Behaviour.OPENING_HOURS.level();
            case LibraryCommand.ChangePlace change -> requiredBehaviour(change).level();
            case LibraryCommand.IfUnchanged guarded ->
                Collections.max(List.of(Behaviour.SETTINGS_REVISIONS.level(), of(guarded.command())));
            case LibraryCommand.SetPicture _ -> Behaviour.PICTURES.level();
            case LibraryCommand.SetTexts _ -> Behaviour.OWN_TEXTS.level();
            case LibraryCommand.LinkPerson link
            when link.attributes().assignment().isPresent() -> Behaviour.STAFF_ROLES.level();
            case LibraryCommand.LinkPerson _ -> Behaviour.UNIVERSITY_IDENTITIES.level();
            case LibraryCommand.ChangeUser change -> change.change().requiredLevel();
            case LibraryCommand.SetPassword set when !set.proof().isEmpty() -> Behaviour.CREDENTIAL_ORIGINS.level();
            case LibraryCommand.SetPassword _,
                    LibraryCommand.SetCode _,
                    LibraryCommand.EraseUser _,
                    LibraryCommand.ImportUsers _ -> Behaviour.ACCOUNT_MANAGEMENT.level();
            case LibraryCommand.SignOut _ -> Behaviour.SIGN_OUT_EVERYWHERE.level();
            case LibraryCommand.SetTimeBack _ -> Behaviour.CLOCK_SET_BACK.level();
            case LibraryCommand.FeatureCommand feature ->
                requiredBehaviour(feature).level();
        };
    }

    private static Behaviour requiredBehaviour(LibraryCommand.FeatureCommand command) {
        return switch (command) {
            case LibraryCommand.ChooseMessages choice
            when choice.pageLanguage().isPresent() -> Behaviour.FALLBACK_LANGUAGES;
            case LibraryCommand.ChooseMessages choice when choice.withoutPassword() -> Behaviour.PASSWORD_RESETS;
            case MessagingCommand.SetWebhook(Webhook webhook)
            when webhook.extraKinds().contains(PersonalNotice.Kind.NEXT_STEP_CHANGED) -> Behaviour.NEXT_STEP_NOTICES;
            case MessagingCommand.SetWebhook(Webhook webhook)
            when webhook.extraKinds().contains(PersonalNotice.Kind.EARLY_REMINDER) -> Behaviour.MESSAGE_DEFAULTS;
            case MessagingCommand.SetWebhook(Webhook webhook)
            when webhook.extraKinds().contains(PersonalNotice.Kind.ACCESSIBILITY_LOST) ->
                Behaviour.LOST_ACCESSIBILITY_NOTICES;
            case MessagingCommand.SetWebhook(Webhook webhook)
            when webhook.extraKinds().stream().anyMatch(PersonalNotice.Kind::isAboutDisplacedRequest) ->
                Behaviour.DISPLACED_REQUESTS;
            case MessagingCommand.SetWebhook(Webhook webhook) when hasOptions(webhook) -> Behaviour.WEBHOOK_OPTIONS;
            case LibraryCommand.MessageSettingsCommand _, MessagingCommand _ -> Behaviour.MESSAGES;
            case PresenceCommand _ -> Behaviour.PRESENCE_PROOFS;
            case PartyCommand.AnswerInvitation answer when answer.wholeSeries() -> Behaviour.RESERVATION_SERIES;
            case PartyCommand.DecideApproval decision when decision.wholeSeries() -> Behaviour.RESERVATION_SERIES;
            case PartyCommand _ -> Behaviour.GROUP_ROOMS;
            case ImportReservations list ->
                list.isPlainHistory() ? Behaviour.HISTORY_IMPORTS : Behaviour.FULL_RESERVATION_IMPORTS;
            case NameRetentionCommand _ -> Behaviour.ANONYMOUS_TOTALS;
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
            case OwnFeatureCommand _ -> Behaviour.OWN_SEAT_FEATURES;
            case DrawCommand.EnterDraw enter when hasOwn(enter.criteria().features()) -> Behaviour.OWN_SEAT_FEATURES;
            case DrawCommand _ -> Behaviour.DAILY_DRAWS;
        };
    }

    private static boolean hasOwn(Collection<SeatFeature> features) {
        return features.stream().anyMatch(SeatFeature::isOwn);
    }

    private static Optional<Behaviour> requiredBehaviour(PartyRequest party) {
        if (!party.roomAnswer().isEmpty()) {
            return Optional.of(Behaviour.ROOM_QUESTIONS);
        }
        return party.isAlone() ? Optional.empty() : Optional.of(Behaviour.GROUP_ROOMS);
    }

    private static Behaviour requiredBehaviour(LibraryCommand.SetBookingRules rules) {
        if (rules.values().getOrDefault(BookingRule.OFFER_MINUTES, 1) == 0) {
            return Behaviour.STANDING_OFFERS;
        }
        if (rules.values().containsKey(BookingRule.OPEN_MINUTES_MAX)) {
            return Behaviour.OPEN_TIME_LIMIT;
        }
        if (rules.values().containsKey(BookingRule.TURNOVER_MINUTES)) {
            return Behaviour.TURNOVERS;
        }
        if (!rules.terms().weekdays().isEmpty()) {
            return Behaviour.WEEKDAY_RULES;
        }
        if (rules.values().containsKey(BookingRule.LIMITS_FOR_DESK_STAFF)) {
            return Behaviour.DESK_STAFF_LIMITS;
        }
        if (BookingRule.containsFurtherRules(rules.values())
                || BookingRule.containsFurtherRules(rules.terms().texts())) {
            return Behaviour.FURTHER_BOOKING_RULES;
        }
        if (!rules.terms().equals(RuleTerms.NONE)) {
            return Behaviour.RULE_TERMS;
        }
        return BookingRule.areAllBasic(rules.values()) ? Behaviour.BOOKING_RULES : Behaviour.EXTENDED_BOOKING_RULES;
    }

    private static Behaviour requiredBehaviour(LibraryCommand.ChangePlace place) {
        if (place.change().library().containsKey(LibraryDetail.NOTICE_TEXT)
                || place.change().library().containsKey(LibraryDetail.NOTICE_END_TIME)) {
            return Behaviour.PUBLIC_NOTICES;
        }
        if (place.change().library().containsKey(LibraryDetail.PUBLIC_ROOM_TIMES)) {
            return Behaviour.PUBLIC_ROOM_TIMES;
        }
        if (place.change().library().containsKey(LibraryDetail.MESSAGE_CHANNELS)
                || place.change().library().containsKey(LibraryDetail.EARLY_REMINDER_HOURS)) {
            return Behaviour.MESSAGE_DEFAULTS;
        }
        if (place.change().library().containsKey(LibraryDetail.DEFAULT_LANGUAGE)) {
            return Behaviour.FALLBACK_LANGUAGES;
        }
        if (!PlaceNameField.namesInOtherLanguages(place.change().translatedNames())
                .isEmpty()) {
            return Behaviour.PLACE_NAMES_IN_ANY_LANGUAGE;
        }
        if (!place.change().translatedNames().isEmpty()) {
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
