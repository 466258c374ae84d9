package dlsms.core.codec;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes requests for operators. A description is always one line, whatever text the caller has sent. */
final class CommandDescriptions {

    private static final int TEXT_CHARS_MAX = 200;

    private CommandDescriptions() {}

    static String describe(Request request) {
        String reason = request.actor().reason();
        return describe(request.command())
                + describeActor(request.actor())
                + (reason.isEmpty() ? "" : ", because: " + toOneLine(reason));
    }

    /** Describes a request, omitting the caller's stated reason and any values that could identify a person. */
    static String describeAnonymously(Request request) {
        LibraryCommand command = request.command();
        String text = describe(command);
        if (command instanceof LibraryCommand.Register || command instanceof LibraryCommand.LinkPerson) {
            text = text.substring(0, text.indexOf(' ')) + " a former account";
        } else if (command instanceof LibraryCommand.ChangeUser || command instanceof LibraryCommand.ChooseMessages) {
            text = text.substring(0, text.indexOf(':'));
        }
        return text + describeActor(request.actor());
    }

    private static String describeActor(Actor actor) {
        return " by " + (actor.user().value() == 0 ? toOneLine(actor.name()) : "user " + actor.user());
    }

    private static String describe(LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.InitializeCluster(Cluster cluster) -> "found cluster " + toOneLine(cluster.id());
            case LibraryCommand.Register(String studentId, String name, String passwordHash, Role role) ->
                "register " + (role == Role.STAFF ? "staff " : "student ") + toOneLine(studentId) + " ("
                        + toOneLine(name) + ")";
            case LibraryCommand.AddSeat seat ->
                "add seat in " + toOneLine(seat.branch()) + " / " + toOneLine(seat.area())
                        + (seat.power() ? ", power" : "")
                        + (seat.monitor() ? ", monitor" : "")
                        + (seat.maintenance() ? ", maintenance" : "");
            case LibraryCommand.Reserve reserve ->
                "reserve seat " + reserve.seat() + " for user " + reserve.user() + " from "
                        + reserve.slot().start() + " to " + reserve.slot().end() + describeParty(reserve.party());
            case LibraryCommand.CheckIn checkIn ->
                "check in reservation " + checkIn.reservation() + describeProof(checkIn.proof());
            case LibraryCommand.Cancel(ReservationId id) -> "cancel reservation " + id;
            case LibraryCommand.JoinWaitlist(
                    UserId user,
                    Optional<SeatId> seat,
                    String branch,
                    Optional<Instant> desired,
                    Optional<Instant> end,
                    String area,
                    boolean _) ->
                "put user " + user + " on the waitlist for "
                        + seat.map(id -> "seat " + id).orElse(toOneLine(branch))
                        + (area.isEmpty() ? "" : " / " + toOneLine(area))
                        + desired.map(moment -> " at " + moment).orElse("")
                        + end.map(moment -> " until " + moment).orElse("");
            case LibraryCommand.LeaveWaitlist(WaitlistId id) -> "take waitlist entry " + id + " off";
            case LibraryCommand.Notify(SeatId seat, String message) -> "notify who waits for seat " + seat;
            case LibraryCommand.Operation(String text, String sourceId) -> "operation " + toOneLine(text);
            case LibraryCommand.Tick() -> "tick";
            case LibraryCommand.SetRetention(int days) ->
                days == 0 ? "keep history for ever" : "keep history for " + days + " days";
            case LibraryCommand.DropHistory() -> "drop history";
            case LibraryCommand.RaiseLevel(Level level, long asOf) -> "raise the cluster's level to " + level.number();
            case LibraryCommand.ChangeEnd(ReservationId id, Instant end) -> "end reservation " + id + " at " + end;
            case LibraryCommand.Move move ->
                "move reservation " + move.reservation() + " to seat " + move.seat()
                        + move.time()
                                .map(time -> " from " + time.start() + " to " + time.end())
                                .orElse("");
            case LibraryCommand.ReserveSeveral several ->
                "reserve " + several.items().size() + " seats or times for user " + several.user();
            case LibraryCommand.SetTimeBack(Instant now) -> "set the time back to " + now;
            case LibraryCommand.SitDown(UserId user, SeatId seat, Instant end, Optional<Proof> proof) ->
                "seat user " + user + " on seat " + seat + " until " + end + describeProof(proof);
            case LibraryCommand.StepAway(ReservationId id) -> "leave the seat of reservation " + id + " for a while";
            case LibraryCommand.ReportProblem report ->
                "report a problem with the seat of reservation " + report.reservation();
            case LibraryCommand.EndSeatReport(SeatId seat, boolean closes) ->
                "end the report of seat " + seat + (closes ? " and close it for today" : "");
            case LibraryCommand.Undo undo -> "undo the end of reservation " + undo.reservation();
            case LibraryCommand.End(ReservationId id) -> "end reservation " + id;
            case LibraryCommand.ChangeSeat change ->
                "change seat " + change.seat()
                        + (change.furtherSeats().isEmpty()
                                ? ""
                                : " and " + change.furtherSeats().size() + " more")
                        + ": " + toOneLine(ChangeDescriptions.of(change.change()));
            case LibraryCommand.SetPassword set -> "set the password of user " + set.user();
            case CredentialCommand credential -> CredentialCodec.describe(credential);
            case LibraryCommand.EraseUser(UserId user) -> "erase user " + user;
            case LibraryCommand.MessageSettingsCommand settings -> describe(settings);
            case NameRetentionCommand names -> NameRetentionCodec.describe(names);
            case MessagingCommand messages -> describe(messages);
            case ImportReservations list ->
                "import " + list.rows().size()
                        + (list.isPlainHistory()
                                ? " past reservations"
                                : " reservations, withdraw " + list.withdrawn().size());
            case ChangeReservations list -> "change " + list.changes().size() + " reservations";
            case PrivacyCommand.RenewCalendar(UserId user) -> "renew the calendar address of user " + user;
            case PrivacyCommand.SetTerms set -> set.correction() ? "correct the terms of use" : "set the terms of use";
            case PrivacyCommand.AcceptTerms(int version, String language) ->
                "accept version " + version + " of the terms of use"
                        + (language.isEmpty() ? "" : " in " + toOneLine(language));
            case PrivacyCommand.EndSession end -> "end a session of user " + end.user();
            case PrivacyCommand.NoteExport export -> "export " + export.describeExport();
            case AccountCommand accounts -> AccountExpiryCodec.describe(accounts);
            case LibraryCommand.ReserveAny any -> "reserve " + any.together() + " of " + describe(any.criteria());
            case DrawCommand.EnterDraw enter -> "enter the draw for " + describe(enter.criteria());
            case DrawCommand.LeaveDraw(int entry) -> "withdraw draw entry " + entry;
            case DrawCommand.ServeDraw(long seed) -> "serve the draw with seed " + seed;
            case LendingCommand lending -> LendingCommandCodec.describe(lending);
            case PresenceCommand.Arrive arrive ->
                "user " + arrive.user() + " scanned a screen" + describePlace(arrive.place()) + " at " + arrive.time();
            case PresenceCommand.PassGate(UserId user, Passage passage, var recent) ->
                "user " + user + (passage.entered() ? " entered " : " left ") + toOneLine(passage.branch()) + " at "
                        + passage.time();
            case PresenceCommand.ReportEmpty report ->
                "report seat " + report.seat() + " as empty" + describeProof(report.proof());
            case PresenceCommand.FinishRound round ->
                "finish a round" + describePlace(round.area()) + " with "
                        + round.emptySeats().size() + " of " + round.checkedInCount() + " checked-in seats empty";
            case PresenceCommand.ClearSeat(SeatId seat) -> "note that seat " + seat + " is cleared";
            case PresenceCommand.SeeScreen(Scope place) -> "note that a screen works" + describePlace(place);
            case PresenceCommand.SuspendPresence(Scope area) -> "ask for no code" + describePlace(area);
            case PartyCommand.ChangeParty change ->
                "change the party of reservation " + change.reservation() + describeParty(change.party());
            case PartyCommand.AnswerInvitation answer ->
                (answer.accepted() ? "confirm" : "decline") + " reservation " + answer.reservation()
                        + (answer.wholeSeries() ? " and its series" : "") + " for user " + answer.guest();
            case PartyCommand.DecideApproval decide ->
                (decide.approved() ? "approve" : "refuse") + " reservation " + decide.reservation()
                        + (decide.wholeSeries() ? " and its series" : "");
            case LibraryCommand.LinkPerson link ->
                "link " + toOneLine(link.studentId()) + " to "
                        + toOneLine(link.identity().subject()) + " at "
                        + toOneLine(link.identity().issuer());

            case LibraryCommand.SignOut(UserId user) -> "sign user " + user + " out everywhere";
            case LibraryCommand.SetCode code -> "let user " + code.user() + " set a password with a code";
            case LibraryCommand.ImportUsers users -> "import " + users.users().size() + " users";
            case LibraryCommand.ImportSeats seats -> "import " + seats.seats().size() + " seats";
            case LibraryCommand.IfUnchanged guarded ->
                describe(guarded.command()) + ", if at revision " + toOneLine(guarded.revision());
            case LibraryCommand.SetTexts set ->
                (set.replace() ? "replace the own texts with " : "change ")
                        + set.texts().size() + " texts in " + set.language();
            case OwnFeatureCommand.SetSeatFeature set ->
                "set the seat feature " + set.feature().fieldName() + ": "
                        + toOneLine(set.names().name());
            case OwnFeatureCommand.RemoveSeatFeature remove ->
                "remove the seat feature " + remove.feature().fieldName();
            case LibraryCommand.SetPicture set ->
                "change the picture"
                        + set.seat().map(seat -> " of seat " + seat).orElse(describePlace(set.area()));
            case LibraryCommand.ChangePlace change ->
                "change the details" + describePlace(change.scope()) + ": "
                        + toOneLine(ChangeDescriptions.of(change.change()));
            case LibraryCommand.SetBookingRules rules ->
                "set the rules for booking" + describePlace(rules.scope()) + ": " + rules.values()
                        + describeTerms(rules.terms());
            case LibraryCommand.ChangeUser change ->
                "change user " + change.user() + ": " + toOneLine(ChangeDescriptions.of(change.change()));
            case LibraryCommand.SetOpeningHours hours ->
                hours.parts().stream().map(CommandDescriptions::describe).collect(Collectors.joining("; "));
            case LibraryCommand.RenewTimeZone(ZoneOffsets zone) -> "renew the time zone " + toOneLine(zone.zone());
        };
    }

    private static String describe(SeatCriteria criteria) {
        return toOneLine(criteria.describePreferences()) + " for user " + criteria.user() + " from "
                + criteria.slot().start() + " to " + criteria.slot().end() + describeParty(criteria.party());
    }

    private static String describe(LibraryCommand.MessageSettingsCommand command) {
        return switch (command) {
            case LibraryCommand.ChooseMessages choose ->
                "change how to write to user " + choose.user() + ": "
                        + toOneLine(choose.texts()
                                + choose.pageLanguage()
                                        .map(tag -> ", pages in " + tag)
                                        .orElse(""));
            case LibraryCommand.Subscribe subscribe ->
                (subscribe.keys().isPresent() ? "add a browser to" : "remove a browser from")
                        + " the notifications of user " + subscribe.user();
            case LibraryCommand.MarkAddress mark ->
                (mark.bounces() ? "stop" : "resume") + " the mails to user " + mark.user();
        };
    }

    private static String describe(MessagingCommand command) {
        return switch (command) {
            case MessagingCommand.QueueMessages queue ->
                "queue " + queue.messages().size() + " messages to people"
                        + queue.progress()
                                .map(progress -> ", made of what happened before " + progress.lastProcessed())
                                .orElse(" once more");
            case MessagingCommand.SettleMessages settle ->
                "finish " + (settle.sent().size() + settle.dropped().size()) + " messages to people, and postpone "
                        + settle.postponed().size();
            case MessagingCommand.SetWebhook(Webhook webhook) ->
                (webhook.isEnabled() ? "set" : "switch off") + " webhook " + toOneLine(webhook.name());
            case MessagingCommand.RemoveWebhook(String name) -> "remove webhook " + toOneLine(name);
        };
    }

    private static String describeProof(Optional<Proof> proof) {
        return proof.map(kind -> ", proven by " + kind.apiName()).orElse("");
    }

    private static String describeParty(PartyRequest party) {
        return party.isAlone()
                ? ""
                : ", " + party.people() + " people, " + party.guests().size() + " guests";
    }

    private static String describeTerms(RuleTerms terms) {
        return (terms.texts().isEmpty() ? "" : " " + toOneLine(terms.texts().toString()))
                + terms.days()
                        .map(days -> " from " + days.first() + " to " + days.last())
                        .orElse("")
                + (terms.weekdays().isEmpty() ? "" : " on " + terms.weekdays());
    }

    private static String describe(LibraryCommand.SetOpeningHours hours) {
        return "set the opening hours" + describePlace(hours.scope())
                + hours.usual()
                        .map(usual -> ": " + toOneLine(usual.week().toString()))
                        .orElse("")
                + describe(hours.specialDays())
                + hours.within().stream()
                        .map(days -> ";" + describePlace(days.scope()) + describe(days))
                        .collect(Collectors.joining());
    }

    private static String describe(SpecialDays days) {
        return (days.special().isEmpty()
                        ? ""
                        : ", special days " + toOneLine(ChangeDescriptions.ofDays(days.special())))
                + (days.usualAgain().isEmpty()
                        ? ""
                        : ", usual days " + toOneLine(days.usualAgain().toString()));
    }

    private static String describePlace(Scope scope) {
        return (scope.branch().isEmpty() ? "" : " in " + toOneLine(scope.branch()))
                + (scope.area().isEmpty() ? "" : " / " + toOneLine(scope.area()))
                + (scope.group().isEmpty() ? "" : " for " + toOneLine(scope.group()));
    }

    private static String toOneLine(String text) {
        String start = text.length() <= TEXT_CHARS_MAX ? text : text.substring(0, TEXT_CHARS_MAX) + "…";
        return start.replaceAll("\\p{Cntrl}", " ");
    }
}
