package dlsms.core.codec;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LendingCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.Optional;

/** Describes requests for operators. A description is always one line, whatever text the caller has sent. */
final class CommandTexts {

    private static final int TEXT_CHARS_MAX = 200;

    private CommandTexts() {}

    static String describe(Request request) {
        String reason = request.actor().reason();
        return describe(request.command())
                + by(request.actor())
                + (reason.isEmpty() ? "" : ", because: " + line(reason));
    }

    /** Describes a request without the values and the reason that could identify a person. */
    static String describeAnonymously(Request request) {
        SeatCommand command = request.command();
        String text = describe(command);
        if (command instanceof SeatCommand.Register || command instanceof SeatCommand.LinkPerson) {
            text = text.substring(0, text.indexOf(' ')) + " a former account";
        } else if (command instanceof SeatCommand.ChangeUser || command instanceof SeatCommand.ChooseMessages) {
            text = text.substring(0, text.indexOf(':'));
        }
        return text + by(request.actor());
    }

    private static String by(Actor actor) {
        return " by " + (actor.user().value() == 0 ? line(actor.name()) : "user " + actor.user());
    }

    private static String describe(SeatCommand command) {
        return switch (command) {
            case SeatCommand.InitializeCluster(Cluster cluster) -> "found cluster " + line(cluster.id());
            case SeatCommand.Register(String studentId, String name, String hidden, Role role) ->
                "register " + (role == Role.STAFF ? "staff " : "student ") + line(studentId) + " (" + line(name) + ")";
            case SeatCommand.AddSeat seat ->
                "add seat in " + line(seat.branch()) + " / " + line(seat.area()) + (seat.power() ? ", power" : "")
                        + (seat.monitor() ? ", monitor" : "")
                        + (seat.maintenance() ? ", maintenance" : "");
            case SeatCommand.Reserve reserve ->
                "reserve seat " + reserve.seat() + " for user " + reserve.user() + " from "
                        + reserve.slot().start() + " to " + reserve.slot().end() + party(reserve.party());
            case SeatCommand.CheckIn checkIn ->
                "check in reservation " + checkIn.reservation() + proof(checkIn.proof());
            case SeatCommand.Cancel(ReservationId id) -> "cancel reservation " + id;
            case SeatCommand.JoinWaitlist(
                    UserId user,
                    Optional<SeatId> seat,
                    String branch,
                    Optional<Instant> desired,
                    Optional<Instant> end,
                    String area) ->
                "put user " + user + " on the waitlist for "
                        + seat.map(id -> "seat " + id).orElse(line(branch))
                        + (area.isEmpty() ? "" : " / " + line(area))
                        + desired.map(moment -> " at " + moment).orElse("")
                        + end.map(moment -> " until " + moment).orElse("");
            case SeatCommand.LeaveWaitlist(WaitlistId id) -> "take waitlist entry " + id + " off";
            case SeatCommand.Notify(SeatId seat, String message) -> "notify who waits for seat " + seat;
            case SeatCommand.Operation(String text, String sourceId) -> "operation " + line(text);
            case SeatCommand.Tick() -> "tick";
            case SeatCommand.SetRetention(int days) ->
                days == 0 ? "keep history for ever" : "keep history for " + days + " days";
            case SeatCommand.DropHistory() -> "drop history";
            case SeatCommand.RaiseLevel(Level level, long asOf) -> "raise the cluster's level to " + level.number();
            case SeatCommand.ChangeEnd(ReservationId id, Instant end) -> "end reservation " + id + " at " + end;
            case SeatCommand.Move move ->
                "move reservation " + move.reservation() + " to seat " + move.seat()
                        + move.time()
                                .map(time -> " from " + time.start() + " to " + time.end())
                                .orElse("");
            case SeatCommand.ReserveSeveral several ->
                "reserve " + several.wanted().size() + " seats or times for user " + several.user();
            case SeatCommand.SetTimeBack(Instant now) -> "set the time back to " + now;
            case SeatCommand.SitDown(UserId user, SeatId seat, Instant end, Optional<Proof> proof) ->
                "seat user " + user + " on seat " + seat + " until " + end + proof(proof);
            case SeatCommand.StepAway(ReservationId id) -> "leave the seat of reservation " + id + " for a while";
            case SeatCommand.ReportProblem report ->
                "report a problem with the seat of reservation " + report.reservation();
            case SeatCommand.EndSeatReport(SeatId seat, boolean closes) ->
                "end the report of seat " + seat + (closes ? " and close it for today" : "");
            case SeatCommand.Undo undo -> "undo the end of reservation " + undo.reservation();
            case SeatCommand.End(ReservationId id) -> "end reservation " + id;
            case SeatCommand.ChangeSeat change ->
                "change seat " + change.seat() + ": " + line(ChangeTexts.of(change.change()));
            case SeatCommand.SetPassword set -> "set the password of user " + set.user();
            case CredentialCommand credential -> CredentialCodec.describe(credential);
            case SeatCommand.EraseUser(UserId user) -> "erase user " + user;
            case SeatCommand.OwnMessages own -> describe(own);
            case NamesCommand names -> NamesCodec.describe(names);
            case MessagingCommand messages -> describe(messages);
            case ImportReservations list ->
                "import " + list.rows().size()
                        + (list.isPlainHistory()
                                ? " past reservations"
                                : " reservations, withdraw " + list.withdrawn().size());
            case PrivacyCommand.RenewCalendar(UserId user) -> "renew the calendar address of user " + user;
            case PrivacyCommand.SetTerms set -> set.correction() ? "correct the terms of use" : "set the terms of use";
            case PrivacyCommand.AcceptTerms(int version, String language) ->
                "accept version " + version + " of the terms of use"
                        + (language.isEmpty() ? "" : " in " + line(language));
            case PrivacyCommand.EndSession end -> "end a session of user " + end.user();
            case PrivacyCommand.NoteExport export -> "export " + export.subject();
            case AccountCommand accounts -> AccountEndCodec.describe(accounts);
            case SeatCommand.ReserveAny any -> "reserve " + any.together() + " of " + describe(any.wish());
            case DrawCommand.EnterDraw enter -> "enter the draw for " + describe(enter.wish());
            case DrawCommand.LeaveDraw(int entry) -> "withdraw draw entry " + entry;
            case DrawCommand.ServeDraw(long seed) -> "serve the draw with seed " + seed;
            case LendingCommand lending -> LendingCodec.describe(lending);
            case PresenceCommand.Arrive arrive ->
                "user " + arrive.user() + " scanned a screen" + place(arrive.place()) + " at " + arrive.time();
            case PresenceCommand.PassGate(UserId user, Passage passage, var recent) ->
                "user " + user + (passage.entered() ? " entered " : " left ") + line(passage.branch()) + " at "
                        + passage.time();
            case PresenceCommand.ReportEmpty report ->
                "report seat " + report.seat() + " as empty" + proof(report.proof());
            case PresenceCommand.SeeScreen(Scope place) -> "note that a screen works" + place(place);
            case PresenceCommand.SuspendPresence(Scope area) -> "ask for no code" + place(area);
            case PartyCommand.ChangeParty change ->
                "change the party of reservation " + change.reservation() + party(change.party());
            case PartyCommand.AnswerInvitation answer ->
                (answer.accepted() ? "confirm" : "decline") + " reservation " + answer.reservation()
                        + (answer.wholeSeries() ? " and its series" : "") + " for user " + answer.guest();
            case PartyCommand.DecideApproval decide ->
                (decide.approved() ? "approve" : "refuse") + " reservation " + decide.reservation()
                        + (decide.wholeSeries() ? " and its series" : "");
            case SeatCommand.LinkPerson link ->
                "link " + line(link.studentId()) + " to " + line(link.identity().subject()) + " at "
                        + line(link.identity().issuer());

            case SeatCommand.SignOut(UserId user) -> "sign user " + user + " out everywhere";
            case SeatCommand.SetCode code -> "let user " + code.user() + " set a password with a code";
            case SeatCommand.ImportUsers users -> "import " + users.users().size() + " users";
            case SeatCommand.ImportSeats seats -> "import " + seats.seats().size() + " seats";
            case SeatCommand.SetTexts set ->
                (set.replace() ? "replace the own texts with " : "change ")
                        + set.texts().size() + " texts in " + set.language();
            case SeatCommand.SetPicture set ->
                "change the picture"
                        + set.seat().map(seat -> " of seat " + seat).orElse(place(set.area()));
            case SeatCommand.ChangePlace change ->
                "change the details" + place(change.scope()) + ": " + line(ChangeTexts.of(change.change()));
            case SeatCommand.SetBookingRules rules ->
                "set the rules for booking" + place(rules.scope()) + ": " + rules.values() + terms(rules.terms());
            case SeatCommand.ChangeUser change ->
                "change user " + change.user() + ": " + line(ChangeTexts.of(change.change()));
            case SeatCommand.SetOpeningHours hours -> describe(hours);
            case SeatCommand.RenewTimeZone(ZoneOffsets zone) -> "renew the time zone " + line(zone.zone());
        };
    }

    private static String describe(SeatWish wish) {
        return line(wish.preferencesText()) + " for user " + wish.user() + " from "
                + wish.slot().start() + " to " + wish.slot().end() + party(wish.party());
    }

    private static String describe(SeatCommand.OwnMessages command) {
        return switch (command) {
            case SeatCommand.ChooseMessages choose ->
                "change how to write to user " + choose.user() + ": "
                        + line(choose.texts()
                                + choose.pageLanguage()
                                        .map(tag -> ", pages in " + tag)
                                        .orElse(""));
            case SeatCommand.Subscribe subscribe ->
                (subscribe.keys().isPresent() ? "add a browser to" : "remove a browser from")
                        + " the notifications of user " + subscribe.user();
            case SeatCommand.MarkAddress mark ->
                (mark.bounces() ? "stop" : "resume") + " the mails to user " + mark.user();
        };
    }

    private static String describe(MessagingCommand command) {
        return switch (command) {
            case MessagingCommand.QueueMessages queue ->
                "queue " + queue.messages().size() + " messages to people"
                        + queue.progress()
                                .map(progress -> ", made of what happened before " + progress.readTo())
                                .orElse(" once more");
            case MessagingCommand.SettleMessages settle ->
                "finish " + (settle.sent().size() + settle.dropped().size()) + " messages to people, and postpone "
                        + settle.postponed().size();
            case MessagingCommand.SetWebhook(Webhook webhook) ->
                (webhook.isOn() ? "set" : "switch off") + " webhook " + line(webhook.name());
            case MessagingCommand.RemoveWebhook(String name) -> "remove webhook " + line(name);
        };
    }

    private static String proof(Optional<Proof> proof) {
        return proof.map(kind -> ", proven by " + kind.field()).orElse("");
    }

    private static String party(PartyWish party) {
        return party.isAlone()
                ? ""
                : ", " + party.people() + " people, " + party.guests().size() + " guests";
    }

    private static String terms(RuleTerms terms) {
        return (terms.texts().isEmpty() ? "" : " " + line(terms.texts().toString()))
                + terms.days()
                        .map(days -> " from " + days.first() + " to " + days.last())
                        .orElse("")
                + (terms.weekdays().isEmpty() ? "" : " on " + terms.weekdays());
    }

    private static String describe(SeatCommand.SetOpeningHours hours) {
        return "set the opening hours" + place(hours.scope())
                + hours.usual()
                        .map(usual -> ": " + line(usual.week().toString()))
                        .orElse("")
                + (hours.special().isEmpty() ? "" : ", special days " + line(ChangeTexts.ofDays(hours.special())))
                + (hours.usualAgain().isEmpty()
                        ? ""
                        : ", usual days " + line(hours.usualAgain().toString()));
    }

    private static String place(Scope scope) {
        return (scope.branch().isEmpty() ? "" : " in " + line(scope.branch()))
                + (scope.area().isEmpty() ? "" : " / " + line(scope.area()))
                + (scope.group().isEmpty() ? "" : " for " + line(scope.group()));
    }

    private static String line(String text) {
        String start = text.length() <= TEXT_CHARS_MAX ? text : text.substring(0, TEXT_CHARS_MAX) + "…";
        return start.replaceAll("\\p{Cntrl}", " ");
    }
}
