package dlsms.core.codec;

import dlsms.core.model.BookingRules;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.engine.node.NodeTooOldException;
import dlsms.wire.command.Command;
import dlsms.wire.command.Command.BodyCase;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Decodes the body of a logged command. The class fails to load if a body in command.proto has no decoder. */
final class CommandDecoder {

    private static final Map<BodyCase, Function<Command, LibraryCommand>> DECODERS = requireComplete(Map.ofEntries(
            body(
                    BodyCase.FOUND,
                    command -> new LibraryCommand.InitializeCluster(ValueCodec.decode(command.getFound()))),
            body(BodyCase.REGISTER, command -> UserCodec.decode(command.getRegister())),
            body(BodyCase.ADD_SEAT, command -> SeatCodec.decode(command.getAddSeat())),
            body(BodyCase.RESERVE, command -> ReservationCodec.decode(command.getReserve())),
            body(
                    BodyCase.CHECK_IN,
                    command -> new LibraryCommand.CheckIn(
                            new ReservationId(command.getCheckIn().getReservationId()),
                            PresenceCodec.decodeProof(command.getCheckIn().getProof()))),
            body(
                    BodyCase.CANCEL,
                    command -> new LibraryCommand.Cancel(
                            new ReservationId(command.getCancel().getReservationId()))),
            body(BodyCase.JOIN_WAITLIST, command -> WaitlistCodec.decode(command.getJoinWaitlist())),
            body(
                    BodyCase.LEAVE_WAITLIST,
                    command -> new LibraryCommand.LeaveWaitlist(
                            new WaitlistId(command.getLeaveWaitlist().getWaitlistId()))),
            body(
                    BodyCase.NOTIFY,
                    command -> new LibraryCommand.Notify(
                            new SeatId(command.getNotify().getSeatId()),
                            command.getNotify().getMessage())),
            body(
                    BodyCase.OPERATION,
                    command -> new LibraryCommand.Operation(
                            command.getOperation().getText(),
                            command.getOperation().getSourceId())),
            body(BodyCase.TICK, command -> new LibraryCommand.Tick()),
            body(
                    BodyCase.SET_RETENTION,
                    command -> new LibraryCommand.SetRetention(
                            command.getSetRetention().getDays())),
            body(BodyCase.DROP_HISTORY, command -> new LibraryCommand.DropHistory()),
            body(
                    BodyCase.RAISE_LEVEL,
                    command -> new LibraryCommand.RaiseLevel(
                            LevelCodec.decode(command.getRaiseLevel().getLevel()),
                            command.getRaiseLevel().getAsOf())),
            body(BodyCase.CHANGE_END, command -> ReservationCodec.decode(command.getChangeEnd())),
            body(BodyCase.END_SEAT_REPORT, command -> SeatCodec.decode(command.getEndSeatReport())),
            body(BodyCase.REPORT_PROBLEM, command -> ReservationCodec.decode(command.getReportProblem())),
            body(BodyCase.UNDO, command -> ReservationCodec.decode(command.getUndo())),
            body(BodyCase.MOVE, command -> ReservationCodec.decode(command.getMove())),
            body(BodyCase.RESERVE_ANY, command -> SeatCriteriaCodec.decode(command.getReserveAny())),
            body(BodyCase.ENTER_DRAW, command -> SeatCriteriaCodec.decode(command.getEnterDraw())),
            body(BodyCase.LEAVE_DRAW, command -> new DrawCommand.LeaveDraw(command.getLeaveDraw())),
            body(BodyCase.SERVE_DRAW, command -> new DrawCommand.ServeDraw(command.getServeDraw())),
            body(BodyCase.RESERVE_SEVERAL, command -> ReservationCodec.decode(command.getReserveSeveral())),
            body(
                    BodyCase.SET_TIME_BACK,
                    command -> new LibraryCommand.SetTimeBack(
                            Micros.toInstant(command.getSetTimeBack().getNow()))),
            body(BodyCase.SIT_DOWN, command -> ReservationCodec.decode(command.getSitDown())),
            body(
                    BodyCase.STEP_AWAY,
                    command -> new LibraryCommand.StepAway(
                            new ReservationId(command.getStepAway().getReservationId()))),
            body(
                    BodyCase.END,
                    command -> new LibraryCommand.End(
                            new ReservationId(command.getEnd().getReservationId()))),
            body(BodyCase.CHANGE_SEAT, command -> SeatCodec.decode(command.getChangeSeat())),
            body(BodyCase.IMPORT_SEATS, command -> SeatCodec.decode(command.getImportSeats())),
            body(
                    BodyCase.ERASE_USER,
                    command -> new LibraryCommand.EraseUser(
                            new UserId(command.getEraseUser().getUserId()))),
            body(
                    BodyCase.SIGN_OUT,
                    command -> new LibraryCommand.SignOut(
                            new UserId(command.getSignOut().getUserId()))),
            body(BodyCase.SET_CODE, command -> UserCodec.decode(command.getSetCode())),
            body(BodyCase.IMPORT_USERS, command -> UserCodec.decode(command.getImportUsers())),
            body(
                    BodyCase.SET_PASSWORD,
                    command -> new LibraryCommand.SetPassword(
                            new UserId(command.getSetPassword().getUserId()),
                            command.getSetPassword().getPasswordHash(),
                            command.getSetPassword().getProof())),
            body(BodyCase.SET_TEXTS, command -> CustomTextCodec.decode(command.getSetTexts())),
            body(BodyCase.SET_PICTURE, command -> PictureCodec.decode(command.getSetPicture())),
            body(BodyCase.CHANGE_PLACE, command -> PlaceCodec.decode(command.getChangePlace())),
            body(BodyCase.SET_BOOKING_RULES, command -> setRules(PlaceCodec.decode(command.getSetBookingRules()))),
            body(BodyCase.CHANGE_USER, command -> UserCodec.decode(command.getChangeUser())),
            body(BodyCase.SET_OPENING_HOURS, command -> HoursCodec.decode(command.getSetOpeningHours())),
            body(
                    BodyCase.RENEW_TIME_ZONE,
                    command -> new LibraryCommand.RenewTimeZone(HoursCodec.decode(command.getRenewTimeZone()))),
            body(
                    BodyCase.KEEP_NAMES,
                    command -> new NameRetentionCommand.KeepNames(
                            command.getKeepNames().getDays())),
            body(BodyCase.DROP_NAMES, command -> NameRetentionCodec.decode(command.getDropNames())),
            body(BodyCase.CHOOSE_MESSAGES, command -> UserCodec.decode(command.getChooseMessages())),
            body(BodyCase.MARK_ADDRESS, command -> UserCodec.decode(command.getMarkAddress())),
            body(BodyCase.SUBSCRIBE, command -> SubscriptionCodec.decode(command.getSubscribe())),
            body(BodyCase.LINK_PERSON, command -> UserCodec.decode(command.getLinkPerson())),
            body(BodyCase.QUEUE_MESSAGES, command -> MessageCodec.decode(command.getQueueMessages())),
            body(BodyCase.SETTLE_MESSAGES, command -> MessageCodec.decode(command.getSettleMessages())),
            body(
                    BodyCase.SET_WEBHOOK,
                    command -> new MessagingCommand.SetWebhook(MessageCodec.decode(command.getSetWebhook()))),
            body(
                    BodyCase.REMOVE_WEBHOOK,
                    command -> new MessagingCommand.RemoveWebhook(
                            command.getRemoveWebhook().getName())),
            body(BodyCase.ARRIVE, command -> PresenceCodec.decode(command.getArrive())),
            body(BodyCase.PASS_GATE, command -> PresenceCodec.decode(command.getPassGate())),
            body(BodyCase.REPORT_EMPTY, command -> PresenceCodec.decode(command.getReportEmpty())),
            body(
                    BodyCase.SEE_SCREEN,
                    command -> new PresenceCommand.SeeScreen(PresenceCodec.decode(command.getSeeScreen()))),
            body(
                    BodyCase.SUSPEND_PRESENCE,
                    command -> new PresenceCommand.SuspendPresence(PresenceCodec.decode(command.getSuspendPresence()))),
            body(BodyCase.CHANGE_PARTY, command -> PartyCodec.decode(command.getChangeParty())),
            body(BodyCase.ANSWER_INVITATION, command -> PartyCodec.decode(command.getAnswerInvitation())),
            body(BodyCase.DECIDE_APPROVAL, command -> PartyCodec.decode(command.getDecideApproval())),
            body(BodyCase.IMPORT_RESERVATIONS, command -> ReservationCodec.decode(command.getImportReservations())),
            body(BodyCase.LENDING, command -> LendingCommandCodec.decode(command.getLending())),
            body(
                    BodyCase.SET_UNUSED_MONTHS,
                    command -> new AccountCommand.SetUnusedMonths(command.getSetUnusedMonths())),
            body(
                    BodyCase.RENEW_CALENDAR,
                    command -> new PrivacyCommand.RenewCalendar(AccountExpiryCodec.decodeUsers(
                                    command.getRenewCalendar().getUserIdsList())
                            .getFirst())),
            body(BodyCase.END_SESSION, command -> UserCodec.decode(command.getEndSession())),
            body(BodyCase.ISSUE_KEY, command -> CredentialCodec.decode(command.getIssueKey())),
            body(BodyCase.ADD_SECOND_FACTOR, command -> CredentialCodec.decodeAdd(command.getAddSecondFactor())),
            body(BodyCase.USE_SECOND_FACTOR, command -> CredentialCodec.decodeUse(command.getUseSecondFactor())),
            body(
                    BodyCase.REMOVE_SECOND_FACTOR,
                    command -> new CredentialCommand.RemoveSecondFactor(new UserId(command.getRemoveSecondFactor()))),
            body(BodyCase.SET_TERMS, command -> UserCodec.decode(command.getSetTerms())),
            body(BodyCase.ACCEPT_TERMS, command -> new PrivacyCommand.AcceptTerms(command.getAcceptTerms())),
            body(BodyCase.ACCEPT_TRANSLATED_TERMS, command -> UserCodec.decode(command.getAcceptTranslatedTerms())),
            body(
                    BodyCase.NOTE_EXPORT,
                    command -> new PrivacyCommand.NoteExport(
                            AccountExpiryCodec.decodeUsers(
                                            command.getNoteExport().getUserIdsList())
                                    .stream()
                                    .findFirst(),
                            command.getNoteExport().getTable())),
            body(
                    BodyCase.NOTE_USE,
                    command -> new AccountCommand.NoteUse(
                            AccountExpiryCodec.decodeUsers(command.getNoteUse().getUserIdsList()))),
            body(
                    BodyCase.END_ACCOUNTS,
                    command -> new AccountCommand.EndAccounts(
                            AccountExpiryCodec.decodeUsers(
                                    command.getEndAccounts().getUserIdsList()),
                            command.getEndAccounts().getDays())),
            body(
                    BodyCase.REVIEW_ACCOUNTS,
                    command -> new AccountCommand.ReviewAccounts(AccountExpiryCodec.decodeUsers(
                            command.getReviewAccounts().getUserIdsList()))),
            body(BodyCase.BODY_NOT_SET, CommandDecoder::rejectUnknown)));

    private CommandDecoder() {}

    static LibraryCommand decode(Command command) {
        return DECODERS.get(command.getBodyCase()).apply(command);
    }

    private static Map.Entry<BodyCase, Function<Command, LibraryCommand>> body(
            BodyCase body, Function<Command, LibraryCommand> decoder) {
        return Map.entry(body, decoder);
    }

    private static <D> Map<BodyCase, D> requireComplete(Map<BodyCase, D> decoders) {
        for (BodyCase body : BodyCase.values()) {
            if (!decoders.containsKey(body)) {
                throw new IllegalStateException("the command " + body + " has no decoder");
            }
        }
        return new EnumMap<>(decoders);
    }

    private static LibraryCommand setRules(BookingRules rules) {
        return new LibraryCommand.SetBookingRules(rules.scope(), new TreeMap<>(rules.values()), rules.terms());
    }

    private static LibraryCommand rejectUnknown(Command command) {
        throw command.getUnknownFields().asMap().isEmpty()
                ? new CorruptDataException("a command of no kind stands in the log")
                : new NodeTooOldException("the log has a command that this release doesn't know");
    }
}
