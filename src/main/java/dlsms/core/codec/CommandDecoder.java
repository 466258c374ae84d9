package dlsms.core.codec;

import dlsms.core.model.BookingRules;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.engine.port.NodeTooOldException;
import dlsms.wire.command.Command;
import dlsms.wire.command.Command.BodyCase;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Decodes the body of a logged command. The class fails to load if a body in command.proto has no decoder. */
final class CommandDecoder {

    private static final Map<BodyCase, Function<Command, LibraryCommand>> DECODERS = requireComplete(Map.ofEntries(
            decoderEntry(
                    BodyCase.FOUND,
                    command -> new LibraryCommand.InitializeCluster(ValueCodec.decode(command.getFound()))),
            decoderEntry(BodyCase.REGISTER, command -> UserCodec.decode(command.getRegister())),
            decoderEntry(BodyCase.ADD_SEAT, command -> SeatCodec.decode(command.getAddSeat())),
            decoderEntry(BodyCase.RESERVE, command -> ReservationCodec.decode(command.getReserve())),
            decoderEntry(
                    BodyCase.CHECK_IN,
                    command -> new LibraryCommand.CheckIn(
                            new ReservationId(command.getCheckIn().getReservationId()),
                            PresenceCodec.decodeProof(command.getCheckIn().getProof()))),
            decoderEntry(
                    BodyCase.CANCEL,
                    command -> new LibraryCommand.Cancel(
                            new ReservationId(command.getCancel().getReservationId()))),
            decoderEntry(BodyCase.JOIN_WAITLIST, command -> WaitlistCodec.decode(command.getJoinWaitlist())),
            decoderEntry(
                    BodyCase.LEAVE_WAITLIST,
                    command -> new LibraryCommand.LeaveWaitlist(
                            new WaitlistId(command.getLeaveWaitlist().getWaitlistId()))),
            decoderEntry(
                    BodyCase.NOTIFY,
                    command -> new LibraryCommand.Notify(
                            new SeatId(command.getNotify().getSeatId()),
                            command.getNotify().getMessage())),
            decoderEntry(
                    BodyCase.OPERATION,
                    command -> new LibraryCommand.Operation(
                            command.getOperation().getText(),
                            command.getOperation().getSourceId())),
            decoderEntry(BodyCase.TICK, command -> new LibraryCommand.Tick()),
            decoderEntry(
                    BodyCase.SET_RETENTION,
                    command -> new LibraryCommand.SetRetention(
                            command.getSetRetention().getDays())),
            decoderEntry(BodyCase.DROP_HISTORY, command -> new LibraryCommand.DropHistory()),
            decoderEntry(
                    BodyCase.RAISE_LEVEL,
                    command -> new LibraryCommand.RaiseLevel(
                            LevelCodec.decode(command.getRaiseLevel().getLevel()),
                            command.getRaiseLevel().getAsOf())),
            decoderEntry(BodyCase.CHANGE_END, command -> ReservationCodec.decode(command.getChangeEnd())),
            decoderEntry(BodyCase.END_SEAT_REPORT, command -> SeatCodec.decode(command.getEndSeatReport())),
            decoderEntry(BodyCase.REPORT_PROBLEM, command -> ReservationCodec.decode(command.getReportProblem())),
            decoderEntry(BodyCase.UNDO, command -> ReservationCodec.decode(command.getUndo())),
            decoderEntry(BodyCase.MOVE, command -> ReservationCodec.decode(command.getMove())),
            decoderEntry(
                    BodyCase.CHANGE_RESERVATIONS, command -> ChangeListCodec.decode(command.getChangeReservations())),
            decoderEntry(BodyCase.RESERVE_ANY, command -> SeatCriteriaCodec.decode(command.getReserveAny())),
            decoderEntry(BodyCase.ENTER_DRAW, command -> SeatCriteriaCodec.decode(command.getEnterDraw())),
            decoderEntry(BodyCase.LEAVE_DRAW, command -> new DrawCommand.LeaveDraw(command.getLeaveDraw())),
            decoderEntry(BodyCase.SERVE_DRAW, command -> new DrawCommand.ServeDraw(command.getServeDraw())),
            decoderEntry(BodyCase.RESERVE_SEVERAL, command -> ReservationCodec.decode(command.getReserveSeveral())),
            decoderEntry(
                    BodyCase.SET_TIME_BACK,
                    command -> new LibraryCommand.SetTimeBack(
                            Micros.toInstant(command.getSetTimeBack().getNow()))),
            decoderEntry(BodyCase.SIT_DOWN, command -> ReservationCodec.decode(command.getSitDown())),
            decoderEntry(
                    BodyCase.STEP_AWAY,
                    command -> new LibraryCommand.StepAway(
                            new ReservationId(command.getStepAway().getReservationId()))),
            decoderEntry(
                    BodyCase.END,
                    command -> new LibraryCommand.End(
                            new ReservationId(command.getEnd().getReservationId()))),
            decoderEntry(BodyCase.CHANGE_SEAT, command -> SeatCodec.decode(command.getChangeSeat())),
            decoderEntry(BodyCase.IMPORT_SEATS, command -> SeatCodec.decode(command.getImportSeats())),
            decoderEntry(
                    BodyCase.ERASE_USER,
                    command -> new LibraryCommand.EraseUser(
                            new UserId(command.getEraseUser().getUserId()))),
            decoderEntry(
                    BodyCase.SIGN_OUT,
                    command -> new LibraryCommand.SignOut(
                            new UserId(command.getSignOut().getUserId()))),
            decoderEntry(BodyCase.SET_CODE, command -> UserCodec.decode(command.getSetCode())),
            decoderEntry(BodyCase.IMPORT_USERS, command -> UserCodec.decode(command.getImportUsers())),
            decoderEntry(
                    BodyCase.SET_PASSWORD,
                    command -> new LibraryCommand.SetPassword(
                            new UserId(command.getSetPassword().getUserId()),
                            command.getSetPassword().getPasswordHash(),
                            command.getSetPassword().getProof())),
            decoderEntry(BodyCase.SET_TEXTS, command -> CustomTextCodec.decode(command.getSetTexts())),
            decoderEntry(BodyCase.SET_SEAT_FEATURE, command -> SeatCodec.decode(command.getSetSeatFeature())),
            decoderEntry(
                    BodyCase.REMOVE_SEAT_FEATURE,
                    command -> new OwnFeatureCommand.RemoveSeatFeature(
                            SeatCodec.decodeFeature(command.getRemoveSeatFeature()))),
            decoderEntry(BodyCase.SET_PICTURE, command -> PictureCodec.decode(command.getSetPicture())),
            decoderEntry(BodyCase.CHANGE_PLACE, command -> PlaceCodec.decode(command.getChangePlace())),
            decoderEntry(
                    BodyCase.SET_BOOKING_RULES,
                    command -> toSetBookingRules(PlaceCodec.decode(command.getSetBookingRules()))),
            decoderEntry(BodyCase.CHANGE_USER, command -> UserCodec.decode(command.getChangeUser())),
            decoderEntry(BodyCase.SET_OPENING_HOURS, command -> HoursCodec.decode(command.getSetOpeningHours())),
            decoderEntry(
                    BodyCase.RENEW_TIME_ZONE,
                    command -> new LibraryCommand.RenewTimeZone(HoursCodec.decode(command.getRenewTimeZone()))),
            decoderEntry(
                    BodyCase.KEEP_NAMES,
                    command -> new NameRetentionCommand.KeepNames(
                            command.getKeepNames().getDays())),
            decoderEntry(BodyCase.DROP_NAMES, command -> NameRetentionCodec.decode(command.getDropNames())),
            decoderEntry(BodyCase.CHOOSE_MESSAGES, command -> UserCodec.decode(command.getChooseMessages())),
            decoderEntry(BodyCase.MARK_ADDRESS, command -> UserCodec.decode(command.getMarkAddress())),
            decoderEntry(BodyCase.SUBSCRIBE, command -> SubscriptionCodec.decode(command.getSubscribe())),
            decoderEntry(BodyCase.LINK_PERSON, command -> UserCodec.decode(command.getLinkPerson())),
            decoderEntry(BodyCase.QUEUE_MESSAGES, command -> MessageCodec.decode(command.getQueueMessages())),
            decoderEntry(BodyCase.SETTLE_MESSAGES, command -> MessageCodec.decode(command.getSettleMessages())),
            decoderEntry(
                    BodyCase.SET_WEBHOOK,
                    command -> new MessagingCommand.SetWebhook(MessageCodec.decode(command.getSetWebhook()))),
            decoderEntry(
                    BodyCase.REMOVE_WEBHOOK,
                    command -> new MessagingCommand.RemoveWebhook(
                            command.getRemoveWebhook().getName())),
            decoderEntry(BodyCase.ARRIVE, command -> PresenceCodec.decode(command.getArrive())),
            decoderEntry(BodyCase.PASS_GATE, command -> PresenceCodec.decode(command.getPassGate())),
            decoderEntry(BodyCase.REPORT_EMPTY, command -> PresenceCodec.decode(command.getReportEmpty())),
            decoderEntry(BodyCase.FINISH_ROUND, command -> PresenceCodec.decode(command.getFinishRound())),
            decoderEntry(
                    BodyCase.CLEAR_SEAT, command -> new PresenceCommand.ClearSeat(new SeatId(command.getClearSeat()))),
            decoderEntry(
                    BodyCase.SEE_SCREEN,
                    command -> new PresenceCommand.SeeScreen(PresenceCodec.decode(command.getSeeScreen()))),
            decoderEntry(
                    BodyCase.SUSPEND_PRESENCE,
                    command -> new PresenceCommand.SuspendPresence(PresenceCodec.decode(command.getSuspendPresence()))),
            decoderEntry(BodyCase.CHANGE_PARTY, command -> PartyCodec.decode(command.getChangeParty())),
            decoderEntry(BodyCase.ANSWER_INVITATION, command -> PartyCodec.decode(command.getAnswerInvitation())),
            decoderEntry(BodyCase.DECIDE_APPROVAL, command -> PartyCodec.decode(command.getDecideApproval())),
            decoderEntry(
                    BodyCase.IMPORT_RESERVATIONS, command -> ReservationCodec.decode(command.getImportReservations())),
            decoderEntry(BodyCase.LENDING, command -> LendingCommandCodec.decode(command.getLending())),
            decoderEntry(
                    BodyCase.SET_UNUSED_MONTHS,
                    command -> new AccountCommand.SetUnusedMonths(command.getSetUnusedMonths())),
            decoderEntry(
                    BodyCase.RENEW_CALENDAR,
                    command -> new PrivacyCommand.RenewCalendar(AccountExpiryCodec.decodeUsers(
                                    command.getRenewCalendar().getUserIdsList())
                            .getFirst())),
            decoderEntry(BodyCase.END_SESSION, command -> UserCodec.decode(command.getEndSession())),
            decoderEntry(BodyCase.ISSUE_KEY, command -> CredentialCodec.decode(command.getIssueKey())),
            decoderEntry(BodyCase.ADOPT_KEYS, command -> CredentialCodec.decode(command.getAdoptKeys())),
            decoderEntry(BodyCase.NOTE_KEY_USE, command -> CredentialCodec.decode(command.getNoteKeyUse())),
            decoderEntry(
                    BodyCase.ADD_SECOND_FACTOR, command -> CredentialCodec.decodeAdd(command.getAddSecondFactor())),
            decoderEntry(
                    BodyCase.USE_SECOND_FACTOR, command -> CredentialCodec.decodeUse(command.getUseSecondFactor())),
            decoderEntry(
                    BodyCase.REMOVE_SECOND_FACTOR,
                    command -> new CredentialCommand.RemoveSecondFactor(new UserId(command.getRemoveSecondFactor()))),
            decoderEntry(BodyCase.SET_TERMS, command -> UserCodec.decode(command.getSetTerms())),
            decoderEntry(BodyCase.ACCEPT_TERMS, command -> new PrivacyCommand.AcceptTerms(command.getAcceptTerms())),
            decoderEntry(
                    BodyCase.ACCEPT_TRANSLATED_TERMS, command -> UserCodec.decode(command.getAcceptTranslatedTerms())),
            decoderEntry(
                    BodyCase.NOTE_EXPORT,
                    command -> new PrivacyCommand.NoteExport(
                            AccountExpiryCodec.decodeUsers(
                                            command.getNoteExport().getUserIdsList())
                                    .stream()
                                    .findFirst(),
                            command.getNoteExport().getTable())),
            decoderEntry(
                    BodyCase.NOTE_USE,
                    command -> new AccountCommand.NoteUse(
                            AccountExpiryCodec.decodeUsers(command.getNoteUse().getUserIdsList()))),
            decoderEntry(
                    BodyCase.END_ACCOUNTS,
                    command -> new AccountCommand.EndAccounts(
                            AccountExpiryCodec.decodeUsers(
                                    command.getEndAccounts().getUserIdsList()),
                            command.getEndAccounts().getDays())),
            decoderEntry(
                    BodyCase.REVIEW_ACCOUNTS,
                    command -> new AccountCommand.ReviewAccounts(AccountExpiryCodec.decodeUsers(
                            command.getReviewAccounts().getUserIdsList()))),
            decoderEntry(BodyCase.BODY_NOT_SET, CommandDecoder::rejectUnknown)));

    private CommandDecoder() {}

    static LibraryCommand decode(Command command) {
        LibraryCommand body = DECODERS.get(command.getBodyCase()).apply(command);
        return command.getExpectedRevision().isEmpty()
                ? body
                : new LibraryCommand.IfUnchanged(command.getExpectedRevision(), body);
    }

    private static Map.Entry<BodyCase, Function<Command, LibraryCommand>> decoderEntry(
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

    private static LibraryCommand toSetBookingRules(BookingRules rules) {
        return new LibraryCommand.SetBookingRules(rules.scope(), new TreeMap<>(rules.values()), rules.terms());
    }

    private static LibraryCommand rejectUnknown(Command command) {
        throw command.getUnknownFields().asMap().isEmpty()
                ? new CorruptDataException("a command of no kind stands in the log")
                : new NodeTooOldException("the log has a command that this release doesn't know");
    }
}
